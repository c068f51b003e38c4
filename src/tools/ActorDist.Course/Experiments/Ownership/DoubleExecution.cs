using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Workloads.Effects;
using Judged = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Course.Experiments.Ownership;

/// <summary>
/// Sends each request to both sides of a partition. Membership alone would give it two owners. Only consensus prevents a second execution.
/// </summary>
internal sealed class DoubleExecution : IClusterExperiment
{
    private const int Requests = 40;
    private const string Left = "n1";
    private const string Right = "n5";
    private static readonly string[] Three = [Left, "n2", "n3"];
    private static readonly string[] Two = ["n4", Right];
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public string Name => "double-execution";

    /// <inheritdoc/>
    public string Claim =>
        "A request submitted on both sides of a partition takes effect once, because a register decides it. Owners chosen by membership "
        + "alone execute it twice.";

    /// <inheritdoc/>
    public string Explanation =>
        "Each side of a partition can choose its own owner for a request. Only one side can have a majority of the replicas, so only "
        + "one owner can record the request in its register.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(5);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        // Two requests per group, so that all can be open at once.
        var requests = Workload.Audited(cluster.Seed, Requests / 2).Take(Requests).ToList();
        var (naive, auditor) = (new NaiveOwners(cluster.Run), new Auditor());
        cluster.Run.Phase("partition");
        await cluster.BreakAsync(
            new LinkFault.Partition(Three, Two), $"partition {Names.Of(Three)} / {Names.Of(Two)}", cancellation);
        await UntilSuspectsAsync(cluster, Left, Two, cancellation);
        await UntilSuspectsAsync(cluster, Right, Three, cancellation);
        var views = await Task.WhenAll(new[] { Left, Right }.Select(node => cluster.Node(node).Client.MembersAsync(cancellation)));
        var called = cluster.Run.Now;
        foreach (var request in requests)
        {
            auditor.Audit.Sent(request);
            foreach (var view in views)
                naive.Submit(request, view);
        }

        var replies = await Task.WhenAll(requests.Select(request => Task.WhenAll(
            cluster.Node(Left).Client.SubmitAsync(request, Patience, cancellation),
            cluster.Node(Right).Client.SubmitAsync(request, Patience, cancellation))));
        var (left, right) = (replies.Count(IsExecutedAt(0)), replies.Count(IsExecutedAt(1)));
        cluster.Say("submitted", $"{Requests} requests at both sides at once: {left} executed at {Left}, {right} at {Right}, the others unknown or failed");

        cluster.Run.Phase("after");
        await cluster.HealAsync(cancellation);
        foreach (var node in cluster.Nodes)
            await UntilSuspectsAsync(cluster, node.Name, [], cancellation);

        // A retry would make up for a request that was acknowledged and lost, so the groups are also read before the retries.
        foreach (var request in requests.Where((_, i) => Array.Exists(replies[i], reply => reply.Outcome == SubmitOutcome.Executed)))
            auditor.Audit.Ended(request, OperationOutcome.Ok);
        await auditor.FinishAsync([cluster.Node(Left)], cloud: null, cancellation);
        var settled = await Task.WhenAll(requests.Select(request => SettleAsync(cluster, request, cancellation)));
        foreach (var (request, outcome) in requests.Zip(settled))
            auditor.Audit.Ended(request, outcome);

        cluster.Run.Phase("judging");
        var audit = await auditor.FinishAsync(cluster.Nodes, cloud: null, cancellation);
        var (decided, acknowledged) = (audit.Judgement, settled.Count(each => each == OperationOutcome.Ok));
        cluster.Say("settled", $"{acknowledged} requests acknowledged in the end; {audit.Totals}");
        var undecided = new ExactlyOnceJudge().Judge(
            [.. requests.Zip(settled, (request, outcome) => new EffectRequest(request.RequestId, 0, called, outcome))], naive.Effects);
        cluster.Say("registers", decided.Sentence);
        cluster.Say("membership", undecided.Sentence);
        (string, long)[] counts =
        [
            ("requests", Requests), ("executed at the majority in the partition", left), ("executed at the minority in the partition", right),
            ("acknowledged in the end", acknowledged), ("effects decided by registers", acknowledged - audit.Lost + audit.Repeated),
            ("effects of owners by membership", naive.Effects.Count), ("servers changed by", audit.Actual),
        ];
        return decided.Verdict == Judged.Violated ? Finding.Violated(decided.Sentence, counts)
            : right > 0 ? Finding.Violated($"the minority acknowledged {right} requests in the partition", counts)
            : left == 0 ? Finding.Unknown("nothing was executed in the partition", counts)
            : decided.UnknownOperations > 0
                ? Finding.Unknown($"{decided.UnknownOperations} requests still had an unknown outcome after the heal", counts)
            : decided.Verdict == Judged.Unknown ? Finding.Unknown(decided.Sentence, counts)
            : undecided.Verdict != Judged.Violated ? Finding.Unknown("the owners chosen by membership alone executed nothing twice", counts)
            : Finding.Held(counts);
    }

    private static Func<SubmitReply[], bool> IsExecutedAt(int side) => replies => replies[side].Outcome == SubmitOutcome.Executed;

    /// <summary>Retries a request on both sides until both acknowledge it.</summary>
    private static async Task<OperationOutcome> SettleAsync(ExperimentCluster cluster, ScalingRequest request, CancellationToken cancellation)
    {
        var isSettled = await Polling.UntilAsync(
            async token => Array.TrueForAll(
                await Task.WhenAll(
                    cluster.Node(Left).Client.SubmitAsync(request, Patience, token), cluster.Node(Right).Client.SubmitAsync(request, Patience, token)),
                reply => reply.Outcome == SubmitOutcome.Executed && reply.Effect == request),
            ExperimentCluster.Patience,
            Interval,
            cancellation);
        return isSettled ? OperationOutcome.Ok : OperationOutcome.Unknown;
    }

    /// <summary>Waits until a node reports exactly these nodes as unreachable.</summary>
    private static async Task UntilSuspectsAsync(
        ExperimentCluster cluster, string node, IReadOnlyCollection<string> others, CancellationToken cancellation)
    {
        var what = $"{node} reports {(others.Count == 0 ? "no node" : Names.Of(others))} as unreachable";
        await ExperimentCluster.UntilAsync(
            async token => (await cluster.Node(node).Client.MembersAsync(token)).Unreachable.Select(each => each.Name)
                .ToHashSet(StringComparer.Ordinal).SetEquals(others),
            what,
            cancellation);
        cluster.Observed(what);
    }
}
