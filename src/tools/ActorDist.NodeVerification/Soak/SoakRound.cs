using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Links;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Soak;

/// <summary>One round on real processes. The cluster is healed after each fault.</summary>
internal sealed class SoakRound(SoakCluster cluster, RoundPlan plan, RunRecorder run, SoakProgress progress) : IFaultBackEnd
{
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(2);

    private readonly WorkloadPlace _place = new(cluster.Home.Nodes, cluster.Home.Cloud!, run, "", plan.Seed);

    public TimeSpan ProgressTimeout { get; } = TimeSpan.FromSeconds(60);

    /// <summary>A round that is stopped early is checked up to that point.</summary>
    public async Task<RoundResult> RunAsync(CancellationToken stop)
    {
        var runner = new WorkloadRun(this, SoakWorkloads.Create(plan.Workloads, _place), run, progress.Doing) { Quiet = Quiet };
        await runner.RunAsync(stop);
        return new RoundResult(plan, await Task.Run(runner.Judge, CancellationToken.None), run.Faults, runner.FaultTime)
        {
            Progress = runner.Progress,
            Stuck = runner.Stuck,
            Trouble = runner.Trouble,
        };
    }

    public async Task InjectAsync(Func<Func<bool>> watch, CancellationToken stop)
    {
        var faulty = new FaultyCluster(cluster.Home, cluster.Links, run);
        foreach (var planned in plan.Faults)
        {
            await Task.Delay(planned.After, stop);
            progress.Doing($"{string.Join(" and ", planned.Nemeses)} for {planned.For.TotalSeconds:0.0} s");
            var change = planned.Nemeses.Any(name => KnownNemeses.Of(name).LosesDisk) ? _place.Faults.BeginReplicaChange() : null;
            try
            {
                await faulty.MakeAsync(Draw(planned), planned.For, watch, stop);
            }
            catch (ClusterException e)
            {
                // The run has recorded a fault that could not be injected. One that could not be ended is healed below.
                run.Say("trouble", $"{string.Join(" and ", planned.Nemeses)}: {e.Message}");
            }

            await HealAsync(stop);
            // End the replica change only after healing. If the round is stopped earlier, the replica set may still be incomplete.
            change?.Dispose();
        }
    }

    public async Task HealAsync(CancellationToken cancellation)
    {
        if (await cluster.MendAsync(cancellation) is { } lost)
            run.Observed(BrokenLinks.AllLinks, lost);
        run.EveryFaultEnded();
    }

    /// <summary>Creates the planned faults, each on a different node.</summary>
    private List<Fault> Draw(PlannedFault planned)
    {
        var random = new Random(planned.Seed);
        var nodes = cluster.Home.Nodes.Select(node => node.Name).ToArray();
        random.Shuffle(nodes);
        return
        [
            .. planned.Nemeses.Select(KnownNemeses.Of).Select((nemesis, index) =>
                nemesis.Draw!(nemesis.IsOfLinks ? nodes : [.. nodes.Where((_, place) => place % planned.Nemeses.Count == index)], random)),
        ];
    }
}
