using System.Globalization;
using System.Net;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Partitions;

namespace ActorDist.Course.Experiments.Partitioning;

/// <summary>Divides the numbers 1 to 5 among five nodes with the <c>partition</c> recipe, then kills a node.</summary>
internal sealed class PartitionOfASet : IClusterExperiment
{
    private const string Victim = "n3";
    private static readonly string[] Numbers = ["1", "2", "3", "4", "5"];
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Again = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// The time allowed from lease expiry to a new owner. It covers a sweep, a consensus round and a poll on a busy machine.
    /// </summary>
    private static readonly TimeSpan LongestGap = TimeSpan.FromSeconds(20);

    /// <inheritdoc/>
    public string Name => "partition-of-a-set";

    /// <inheritdoc/>
    public string Claim => "The numbers 1 to 5 are divided among the nodes. When a node is killed, its number is reassigned, and no "
        + "number ever has two owners with valid sessions.";

    /// <inheritdoc/>
    public string Explanation =>
        "The assignment is stored in a register, and each owner holds its number through a session. A number is reassigned only "
        + "after the session of its owner has ended.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(Numbers.Length, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var workers = cluster.Nodes.Select(
            (node, i) => new PartitionWorker(cluster.Run, node, i, node.Client.Within(Patience))).ToList();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        cluster.Run.Phase("joining");
        var working = Task.WhenAll(workers.Select(worker => WorkAsync(worker, stop.Token)));
        var survivors = workers.Where(worker => !string.Equals(worker.Name, Victim, StringComparison.Ordinal)).ToList();
        IReadOnlyDictionary<string, long> orphans;
        long start, end;
        try
        {
            await UntilDividedAsync(workers, cancellation);
            start = cluster.Run.Now;
            cluster.Run.Phase("all-alive");
            cluster.Say("divided", Division(workers));
            await Task.Delay(Quiet, cancellation);

            orphans = (await UntilDividedAsync(workers, cancellation))[Victim];
            cluster.Run.Phase("one-dead");
            await cluster.KillAsync(Victim, cancellation);
            await UntilCoveredAsync(survivors, cancellation);
            cluster.Run.Phase("covered-again");
            cluster.Say("divided", Division(survivors));
            await Task.Delay(Quiet, cancellation);
            end = cluster.Run.Now;
        }
        finally
        {
            await stop.CancelAsync();
            await working;
        }

        cluster.Run.Phase("judging");
        var refused = await RefusedAsync(cluster.Nodes[0].Client, orphans, cancellation);
        cluster.Say("fenced", $"{refused} of {orphans.Count} writes with the dead node's epoch were refused");
        var (judgement, gap) = new PartitionJudge(Numbers, (long)LongestGap.TotalNanoseconds).Judge([.. workers.SelectMany(worker => worker.Holds)], start, end);
        cluster.Say("judged", judgement.Sentence);
        (string, long)[] counts =
        [
            ("numbers", Numbers.Length), ("numbers of the dead node", orphans.Count), ("ownerships", workers.Sum(worker => worker.Holds.Count)),
            ("longest time without an owner in ms", gap / 1_000_000), ("writes of an old epoch refused", refused),
        ];
        return judgement.Verdict == Verdict.Violated ? Finding.Violated(judgement.Sentence, counts)
            : refused < orphans.Count ? Finding.Violated($"{orphans.Count - refused} writes with an old epoch were accepted", counts)
            : orphans.Count == 0 ? Finding.Unknown("the node that was killed owned nothing", counts)
            : judgement.Verdict == Verdict.Unknown ? Finding.Unknown(judgement.Sentence, counts)
            : Finding.Held(counts);
    }

    /// <summary>Rejoins after a lost session, because a cold node on a busy machine may answer too late.</summary>
    private static async Task WorkAsync(PartitionWorker worker, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            await worker.BelongAsync(Numbers, stop);
            await Task.Delay(Again, CancellationToken.None);
        }
    }

    /// <summary>Waits until each number has a different owner, and returns the assignment.</summary>
    private static async Task<Dictionary<string, IReadOnlyDictionary<string, long>>> UntilDividedAsync(
        IReadOnlyList<PartitionWorker> workers, CancellationToken cancellation)
    {
        Dictionary<string, IReadOnlyDictionary<string, long>> owned = [];
        await ExperimentCluster.UntilAsync(
            _ =>
            {
                owned = workers.ToDictionary(worker => worker.Name, worker => worker.Owned, StringComparer.Ordinal);
                return Task.FromResult(owned.Values.Count(items => items.Count == 1) == Numbers.Length);
            },
            "each number has a different owner",
            cancellation);
        return owned;
    }

    private static Task UntilCoveredAsync(IReadOnlyList<PartitionWorker> workers, CancellationToken cancellation) => ExperimentCluster.UntilAsync(
        _ => Task.FromResult(Numbers.ToHashSet(StringComparer.Ordinal).SetEquals(workers.SelectMany(worker => worker.Owned.Keys))),
        $"{Names.Of(workers.Select(worker => worker.Name))} own all numbers",
        cancellation);

    /// <summary>Writes with the dead node's stale epochs, as if it had only been paused, and counts the rejections.</summary>
    private static async Task<int> RefusedAsync(
        NodeClient recipes, IReadOnlyDictionary<string, long> orphans, CancellationToken cancellation)
    {
        var refused = 0;
        foreach (var (number, epoch) in orphans)
        {
            await ExperimentCluster.UntilAsync(
                async token =>
                {
                    var write = await recipes.RecipeAsync(
                        PartitionWorker.Fenced(number), "put", new { Token = epoch, Value = Victim }, token);
                    refused += write.Code == HttpStatusCode.PreconditionFailed ? 1 : 0;
                    return write.Code is HttpStatusCode.PreconditionFailed or HttpStatusCode.OK;
                },
                $"a write to {number} with its old epoch is accepted or rejected",
                cancellation);
        }

        return refused;
    }

    private static string Division(IEnumerable<PartitionWorker> workers) => string.Join("; ", workers.Select(worker =>
        $"{worker.Name}: {string.Join(", ", worker.Owned.Select(item => string.Create(CultureInfo.InvariantCulture, $"{item.Key} in epoch {item.Value}")))}"));
}
