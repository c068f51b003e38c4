using System.Collections.Concurrent;
using System.Globalization;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Disks;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>Cuts power to all nodes while clients write to every store. Only fsynced data survives.</summary>
internal sealed class Blackout : IClusterExperiment
{
    private const long Value = 1;
    private const int Least = 10;
    private const string ByState = "aw-set";
    private const string ByOperations = "op-set";
    private static readonly TimeSpan Writing = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan CatchingUp = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <inheritdoc/>
    public string Name => "blackout";

    /// <inheritdoc/>
    public string Claim => "Every acknowledged write survives a simultaneous power loss on all nodes.";

    /// <inheritdoc/>
    public string Explanation =>
        "A replica syncs a write to its disk before it acknowledges it, so a power loss drops only writes that were not "
        + "acknowledged.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        if (DiskImage.Lack(Machine.Own) is { } lack)
            return Finding.Unknown($"power loss cannot be simulated on this machine: {lack}");
        var registers = new ConsensusRegisters(cluster);
        Store[] stores =
        [
            new(
                "registers",
                async (node, item) => (await registers.DoAsync(node, item, CasRegisterInput.Write(Value))).Outcome == OperationOutcome.Ok,
                async item => await registers.DoAsync("n1", item, CasRegisterInput.Read()) is (OperationOutcome.Ok, var found) ? found.Value == Value : null),
            new(
                "quorum objects",
                async (node, item) => (await cluster.Client(node).QuorumPutAsync(
                    $"{Name}/{item}", "kept", new() { W = 2 }, context: null, cancellation)).IsDone,
                async item => await cluster.Client("n1").QuorumGetAsync(
                    $"{Name}/{item}", new() { R = 2 }, cancellation) is { IsAnswered: true } read ? read.Values.Count > 0 : null),
            Set(ByState),
            Set(ByOperations),
        ];

        var power = new PowerLoss([.. cluster.Nodes.Select(node => node.Name)]);
        await cluster.Faults.BeginAsync(power, cancellation);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var working = Task.WhenAll(stores.Select(store => store.WriteAsync([.. cluster.Nodes.Select(node => node.Name)], Think, end.Token)));
        await Task.Delay(Writing, cancellation);

        // On a slow machine, a store's first writes can take longer than that.
        await Polling.UntilAsync(_ => Task.FromResult(stores.All(store => store.Acknowledged >= Least)), CatchingUp, Think, cancellation);
        var least = stores.Min(store => store.Acknowledged);
        await cluster.Faults.EndAsync(power, cancellation);
        cluster.Say("power is back", Names.Of(cluster.Nodes.Select(node => node.Name)));
        await end.CancelAsync();
        await working;

        (string, long)[] counts = [];
        foreach (var store in stores)
            counts = [.. counts, (store.Name, store.Acknowledged), ($"{store.Name} lost", await store.LostAsync(cancellation))];
        var lost = counts.Where(count => count.Item1.EndsWith(" lost", StringComparison.Ordinal) && count.Item2 > 0).ToList();
        return lost.Count > 0 ? Finding.Violated(
            $"acknowledged and lost: {string.Join(", ", lost.Select(count => $"{count.Item2} {count.Item1[..^5]}"))}", counts)
            : least < Least ? Finding.Unknown("too few writes were acknowledged before the power loss", counts)
            : Finding.Held(counts);

        Store Set(string type) => new(
            $"elements of {type}",
            async (node, item) => await cluster.Client(node).ChangeCrdtAsync(
                type, $"{Name}-{type}", new CrdtAct("add", item), Reach.Majority, cancellation) == OperationOutcome.Ok,
            async item =>
                (await cluster.Client("n1").ElementsAsync(type, $"{Name}-{type}", cancellation)).Contains(item, StringComparer.Ordinal));
    }

    /// <summary>Writes unique items to one store and checks that they survive.</summary>
    /// <param name="Name">The label in the results.</param>
    /// <param name="Write">Writes an item through a node and returns whether it was acknowledged.</param>
    /// <param name="IsThere">Checks for an item. Returns null if the read fails.</param>
    private sealed record Store(string Name, Func<string, string, Task<bool>> Write, Func<string, Task<bool?>> IsThere)
    {
        private readonly ConcurrentBag<string> _acknowledged = [];

        public int Acknowledged => _acknowledged.Count;

        public Task WriteAsync(IReadOnlyList<string> nodes, TimeSpan think, CancellationToken stop) => Task.WhenAll(nodes.Select(async node =>
        {
            for (var i = 0; !stop.IsCancellationRequested; i++)
            {
                var item = string.Create(CultureInfo.InvariantCulture, $"{node}-{i}");
                if (await Write(node, item))
                    _acknowledged.Add(item);
                await Task.Delay(think, CancellationToken.None);
            }
        }));

        /// <summary>Counts the lost acknowledged items, after giving lagging replicas time to catch up.</summary>
        /// <exception cref="ClusterException">Some items could not be read.</exception>
        public async Task<long> LostAsync(CancellationToken cancellation)
        {
            var (missing, silent) = (_acknowledged.ToHashSet(StringComparer.Ordinal), 0);
            await Polling.UntilAsync(
                async _ =>
                {
                    silent = 0;
                    foreach (var item in missing.ToArray())
                    {
                        var isThere = await IsThere(item);
                        silent += isThere is null ? 1 : 0;
                        if (isThere is true)
                            missing.Remove(item);
                    }

                    return missing.Count == 0;
                },
                CatchingUp,
                Interval,
                cancellation);
            return silent == 0 ? missing.Count : throw new ClusterException($"{silent} {Name} could not be read");
        }
    }
}
