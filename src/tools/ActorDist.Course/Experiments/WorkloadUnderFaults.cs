using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Course.Experiments;

/// <summary>Runs one soak workload while each node is paused in turn and one is killed.</summary>
internal sealed class WorkloadUnderFaults(string name, string claim, string explanation, Func<WorkloadPlace, ISoakWorkload> workload)
    : IClusterExperiment
{
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Short, to cause contention.</summary>
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(5);

    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public string Claim => claim;

    /// <inheritdoc/>
    public string Explanation => explanation;

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(3);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var work = workload(new WorkloadPlace(cluster.Nodes, Cloud: null, cluster.Run, name, cluster.Seed) { Think = Think });
        await work.StartAsync(cancellation);
        var coverage = new RunCoverage();
        using (var end = new CancellationTokenSource())
        {
            var working = work.RunAsync(end.Token);
            try
            {
                await BreakAsync(cluster, cancellation);

                // Discount one reply per client, because each may still have an operation in flight from before the heal.
                var before = work.Answered + work.History.Clients;
                await Polling.UntilAsync(() => work.Answered > before, ExperimentCluster.Patience, cancellation);
                coverage = coverage.AfterHealing(work.Answered - before);
            }
            finally
            {
                await end.CancelAsync();
                await working;
            }
        }

        cluster.Run.Phase("reading");
        await work.FinishAsync(cancellation);
        var judged = work.Judge().ToList();
        foreach (var judgement in judged)
            cluster.Say(judgement.Property, judgement.Sentence);
        (string Name, long Count)[] counts = [.. work.Kinds.Select(kind => ($"{kind} answered", work.AnsweredOf(kind)))];
        var result = counts.Aggregate(coverage, (covered, kind) => covered.Require(kind.Count > 0, $"No {kind.Name}")).Apply(judged);
        return result.Verdict switch
        {
            Verdict.Held => Finding.Held(counts),
            Verdict.Violated => Finding.Violated(result.Sentence, counts),
            _ => Finding.Unknown(result.Sentence, counts),
        };
    }

    /// <summary>
    /// Pauses and kills nodes. A stopped coordinator leaves locks for others to resolve, and a paused one resumes with stale state.
    /// </summary>
    private static async Task BreakAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Run.Phase("quiet");
        await Task.Delay(Quiet, cancellation);
        cluster.Run.Phase("pauses");
        foreach (var node in cluster.Nodes)
        {
            await cluster.PauseAsync(node.Name, Pause, cancellation);
            await Task.Delay(Pause, cancellation);
        }

        cluster.Run.Phase("a-kill");
        await cluster.KillAsync("n3", cancellation);
        await Task.Delay(Quiet, cancellation);
        await cluster.StartAsync("n3", cancellation);
    }
}
