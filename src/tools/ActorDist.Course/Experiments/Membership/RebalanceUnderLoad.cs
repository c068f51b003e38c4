using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using Judged = ActorDist.Verification.Judgements.Verdict;

namespace ActorDist.Course.Experiments.Membership;

/// <summary>Adds and removes nodes under load, so that shards move while requests are in flight.</summary>
internal sealed class RebalanceUnderLoad : IClusterExperiment
{
    private const string Replica = "n3";
    private const int MostRequests = 6000;
    private const int AskedAgain = 200;
    private static readonly string[] Joining = ["n4", "n5"];
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(3);

    /// <inheritdoc/>
    public string Name => "rebalance-under-load";

    /// <inheritdoc/>
    public string Claim =>
        "While nodes join, leave and rejoin under load and shards rebalance, every request is eventually acknowledged and executes "
        + "exactly once.";

    /// <inheritdoc/>
    public string Explanation =>
        "A shard that moves can lose or repeat a message. The client retries with the same request ID, and a register records that "
        + "the request was executed, whichever node owns the shard.";

    /// <inheritdoc/>
    /// <remarks>A bypass would hide requests that a hand-off leaves without an owner.</remarks>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, ["actordist.requests.bypass-silent-owner=off"]);

    /// <inheritdoc/>
    public bool NeedsSharedNetwork => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var auditor = new Auditor();
        var flow = new RequestFlow([.. cluster.Nodes.Select(node => node.Client)], Stopwatch.StartNew()) { Auditor = auditor };
        var load = new SteadyRequests(flow, [.. Workload.Audited(cluster.Seed, groups: 16).Take(MostRequests)]);
        var moves = new ShardMoves(cluster);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        List<(string Phase, int Acknowledged, int Moved)> phases = [];
        var sending = load.RunAsync(stop.Token, cancellation);
        try
        {
            await PhaseAsync("steady", () => Task.CompletedTask);
            await PhaseAsync("joining", async () =>
            {
                foreach (var name in Joining)
                {
                    await cluster.StartAsync(name, cancellation);
                    flow.Use(cluster.Node(name).Client);
                }

                await moves.UntilServesAsync(Joining[^1], cancellation);
            });
            await PhaseAsync("leaving", async () =>
            {
                foreach (var name in (string[])[Joining[0], Replica])
                {
                    await cluster.LeaveAsync(name, cancellation);
                    flow.Avoid(cluster.Node(name).Client);
                }
            });
            await PhaseAsync("coming-back", async () =>
            {
                await cluster.StartAsync(Replica, cancellation);
                flow.Use(cluster.Node(Replica).Client);
                await moves.UntilServesAsync(Replica, cancellation);
            });
        }
        finally
        {
            await stop.CancelAsync();
            await sending;
        }

        cluster.Run.Phase("asked-again");
        var requests = load.Sent;
        var (again, wrong) = await AskAgainAsync(cluster, [.. requests.Where(request => flow.Acknowledged.ContainsKey(request.RequestId)).Take(AskedAgain)], cancellation);
        cluster.Run.Phase("judging");
        var audit = await auditor.FinishAsync([.. cluster.Nodes.Where(node => node.State == NodeState.Running)], cloud: null, cancellation);
        var judgement = audit.Judgement;
        cluster.Say("audited", $"{audit.Totals}. {judgement.Sentence}");
        (string, long)[] counts =
        [
            ("requests", requests.Count), ("acknowledged", flow.Acknowledged.Count), ("executed", flow.Acknowledged.Count - audit.Lost + audit.Repeated),
            ("tries again", flow.Retries), ("asked again and acknowledged again", again),
            ("tries certainly not executed", flow.Failed), .. phases.Select(each => ($"acknowledged while {each.Phase}", (long)each.Acknowledged)),
            .. phases.Select(each => ($"shards moved while {each.Phase}", (long)each.Moved)),
        ];
        return judgement.Verdict == Judged.Violated ? Finding.Violated(judgement.Sentence, counts)
            : flow.WrongAnswers.Count > 0 ? Finding.Violated(flow.WrongAnswers.First(), counts)
            : wrong is not null ? Finding.Violated($"{wrong.RequestId} was acknowledged, but its retry got a different answer", counts)
            : flow.Acknowledged.Count < requests.Count ? Finding.Violated($"{requests.Count - flow.Acknowledged.Count} requests were never acknowledged", counts)
            : again == 0 ? Finding.Unknown("no retried request was answered", counts)
            : phases.Find(each => each.Acknowledged == 0) is { Phase: { } silent } ? Finding.Unknown($"nothing was acknowledged while {silent}", counts)
            : phases.Skip(1).All(each => each.Moved == 0) ? Finding.Unknown("no shard moved", counts)
            : judgement.Verdict == Judged.Unknown ? Finding.Unknown(judgement.Sentence, counts)
            : Finding.Held(counts);

        async Task PhaseAsync(string phase, Func<Task> change)
        {
            cluster.Run.Phase(phase);
            var before = flow.Acknowledged.Count;
            await change();
            await Task.Delay(Quiet, cancellation);
            phases.Add((phase, flow.Acknowledged.Count - before, await moves.CountAsync(cancellation)));
            cluster.Say(phase, $"{phases[^1].Acknowledged} requests acknowledged, {phases[^1].Moved} shards moved");
        }
    }

    /// <summary>
    /// Resends requests acknowledged before the shards moved, which the new owners must recognize as done. Returns the number acknowledged
    /// again, and the first request that was rejected or got another request's result.
    /// </summary>
    private static async Task<(int Again, ScalingRequest? Wrong)> AskAgainAsync(
        ExperimentCluster cluster, IReadOnlyList<ScalingRequest> requests, CancellationToken cancellation)
    {
        var replies = await Task.WhenAll(requests.Select(request => cluster.Nodes[0].Client.SubmitAsync(request, ExperimentCluster.Patience, cancellation)));
        var again = replies.Count(reply => reply.Outcome == SubmitOutcome.Executed);
        cluster.Say("asked again", $"{again} of {requests.Count} requests were acknowledged again");
        var wrong = requests.Where((request, i) =>
            replies[i].Outcome == SubmitOutcome.Refused || (replies[i].Outcome == SubmitOutcome.Executed && replies[i].Effect != request));
        return (again, wrong.FirstOrDefault());
    }
}
