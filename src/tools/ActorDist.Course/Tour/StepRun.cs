using ActorDist.Course.Experiments;
using ActorDist.Course.Tour.Steps;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.Course.Tour;

/// <summary>Runs one tour step and writes its report. The step starts on a healthy cluster and leaves no fault behind.</summary>
internal static class StepRun
{
    public static async Task<Finding> RunAsync(TourStep step, ClusterHome home, Act act, int seed, RunFolder folder, CancellationToken stop)
    {
        var (began, run) = (DateTimeOffset.UtcNow, act.Recorder);
        var finding = await ClusterTrial.FindAsync(() => step.Model?.RunAsync(run, seed, stop) ?? OnClusterAsync(step, home, act, seed, stop), stop);
        var command = Installation.Current.Hint("./scripts/demo.sh --stage");
        var world = step.Model is null ? Worlds.Processes : Worlds.Simulated;
        var record = run.Record(step.Name, step.Claim, world, seed, command, began, finding);
        if (step.Model is null)
            record = record with { Nodes = [.. home.Nodes.Select(node => node.Name)], Settings = home.Spec.Settings };
        folder.Write(record, run.Histories());
        return finding;
    }

    private static async Task<Finding> OnClusterAsync(TourStep step, ClusterHome home, Act act, int seed, CancellationToken stop)
    {
        var cluster = new StepCluster(home, act, seed, stop);
        await using var sampler = MemberSampler.Start(home, cluster.Timeline);
        await RemoveFaultsAsync(home, stop);
        foreach (var node in home.Nodes.Except(home.Alive))
        {
            cluster.Timeline.Caption($"Restarting {node.Name} before the step begins.");
            cluster.Lab.Faults.Launch(node.Name);
        }

        await cluster.UntilHealthyAsync();
        try
        {
            var finding = await step.Live!(cluster);
            await MemberSampler.SampleAsync(home, cluster.Timeline, stop);
            return finding.Given(new RunCoverage().Faults(act.Recorder.Faults));
        }
        finally
        {
            await RemoveFaultsAsync(home, CancellationToken.None);
            act.Recorder.EveryFaultEnded();
        }
    }

    private static Task RemoveFaultsAsync(ClusterHome home, CancellationToken cancellation) => Task.WhenAll(home.Alive.Select(async node =>
    {
        if (node.State == NodeState.Paused)
            await node.ResumeAsync(cancellation);
        await new NodeSwitch(node).HealAsync(cancellation);
        await new NodeSwitch(node).SkewAsync("0s", cancellation);
    }));
}
