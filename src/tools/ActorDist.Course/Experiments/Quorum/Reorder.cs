using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// Writes concurrently through two nodes. Quorum replicas apply writes in arrival order and can disagree on which came first. A register
/// has one order.
/// </summary>
internal sealed class Reorder : IClusterExperiment
{
    private const int MostRounds = 300;
    private const int Enough = 5;
    private const int RegisterRounds = 20;
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(5);

    /// <inheritdoc/>
    public string Name => "reorder";

    /// <inheritdoc/>
    public string Claim =>
        "Quorum store nodes can see two concurrent writes in different orders. All nodes see the appends to a register in the same order.";

    /// <inheritdoc/>
    public string Explanation =>
        "A quorum replica applies writes in the order in which they reach it. The replicas of a register agree on each change before "
        + "the next one.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (rounds, reordered) = (0, 0);
        while (rounds < MostRounds && reordered < Enough)
        {
            var key = $"order/{rounds++}";
            var here = FirstSeenAsync(cluster.Client("n1"), key, cancellation);
            var there = FirstSeenAsync(cluster.Client("n2"), key, cancellation);
            var puts = await Task.WhenAll(
                cluster.Client("n1").QuorumPutAsync(key, "X", new() { W = 1 }, context: null, cancellation),
                cluster.Client("n2").QuorumPutAsync(key, "Y", new() { W = 1 }, context: null, cancellation));
            if (puts.FirstOrDefault(put => !put.IsDone) is { } failed)
                throw new ClusterException($"a put did not succeed: {failed.Error}");
            if (await here is not { } first || await there is not { } other || string.Equals(first, other, StringComparison.Ordinal))
                continue;
            reordered++;
            cluster.Say("reordered", $"{key}: n1 saw {first} first, n2 saw {other} first");
        }

        cluster.Say("quorum", $"{reordered} of {rounds} pairs were seen in different orders");
        var differing = await RegisterOrdersAsync(cluster, cancellation);
        cluster.Say("registers", $"{RegisterRounds} pairs of appends, read at three nodes: {differing} read in different orders");
        (string, long)[] counts = [("pairs", rounds), ("seen in different orders", reordered), ("registers read in different orders", differing)];
        return differing > 0 ? Finding.Violated($"{differing} registers did not show both appends in one order at all nodes", counts)
            : reordered == 0 ? Finding.Unknown("no pair was seen in different orders, because the writes replicated too quickly", counts)
            : Finding.Held(counts);
    }

    /// <summary>Returns the value that this node saw first, or null if both appeared in the same read.</summary>
    private static async Task<string?> FirstSeenAsync(NodeClient node, string key, CancellationToken cancellation)
    {
        string? first = null;
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(Settle);
        while (!patience.IsCancellationRequested)
        {
            // The nearest replica answers r=1, so this reads the node's own copy.
            var read = await node.QuorumGetAsync(key, new() { R = 1, Sloppy = false }, cancellation);
            if (read.Values.Count > 1)
                return first;
            if (read.Values is [var only])
                first ??= only;
        }

        throw new ClusterException($"{key} did not receive both values within {Settle.TotalSeconds:0} s.");
    }

    private static async Task<int> RegisterOrdersAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var nodes = cluster.Nodes.Select(node => node.Client).ToArray();
        var differing = 0;
        for (var round = 0; round < RegisterRounds; round++)
        {
            var name = $"order-{round}";
            var appends = await Task.WhenAll(
                nodes[0].RegisterAsync(name, RegisterCommand.Append("X"), cancellation),
                nodes[1].RegisterAsync(name, RegisterCommand.Append("Y"), cancellation));
            if (appends.Any(append => append.Outcome != OperationOutcome.Ok))
                throw new ClusterException($"an append to {name} did not succeed");
            var reads = await Task.WhenAll(nodes.Select(node => node.RegisterAsync(name, RegisterCommand.Get(), cancellation)));
            if (reads.Any(read => read.Outcome != OperationOutcome.Ok))
                throw new ClusterException($"a read of {name} did not succeed");
            differing += reads.Select(read => read.Reply.Value).Distinct(StringComparer.Ordinal).ToArray() is ["XY" or "YX"] ? 0 : 1;
        }

        return differing;
    }
}
