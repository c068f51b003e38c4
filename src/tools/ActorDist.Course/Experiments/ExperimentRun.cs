using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments;

/// <summary>Runs an experiment once and saves its record and report.</summary>
internal sealed class ExperimentRun(IExperiment experiment, string world, int seed, DemoTimeline timeline)
{
    /// <summary>A larger cluster size, or null for the experiment's default.</summary>
    public int? Nodes { get; init; }

    /// <summary>Keeps the nodes' logs and data regardless of the verdict.</summary>
    public bool Keep { get; init; }

    /// <summary>Extra options for the command line that reproduces the run.</summary>
    public string Options { get; init; } = "";

    /// <summary>Called with the cluster once it is up, and with null before it stops.</summary>
    public Action<ClusterHome?>? Shown { get; init; }

    /// <summary>The live record of the run.</summary>
    public RunRecorder Recorder { get; } = new(timeline);

    /// <summary>Runs the experiment and writes the results. A cancelled run still checks its partial histories.</summary>
    public async Task<Finding> RunAsync(RunFolder folder, CancellationToken cancellation)
    {
        var began = DateTimeOffset.UtcNow;
        var inNamespaces = string.Equals(world, Worlds.Namespaces, StringComparison.Ordinal);
        var trial = experiment is IClusterExperiment onCluster
            ? await new ClusterTrial(onCluster, timeline, Recorder, seed) { Shown = Shown }.RunAsync(Nodes, inNamespaces, Keep, cancellation)
            : new Trial(await FindAsync((ISimulatedExperiment)experiment, cancellation), [], []);
        var finding = trial.Finding;
        folder.Write(
            new RunRecord(
                experiment.Name,
                experiment.Claim,
                world,
                seed,
                Installation.Current.Hint("./scripts/lab.sh run ")
                + $"{experiment.Name} --world {world} --seed {seed}{(Nodes is null ? "" : $" --nodes {Nodes}")}{Options}",
                began,
                trial.Nodes,
                trial.Settings,
                finding.Verdict,
                finding.Reason,
                finding.Counts,
                Recorder.Events,
                Recorder.Phases,
                Recorder.Faults,
                Recorder.Availability)
            {
                Tables = Recorder.Tables,
                Marks = Recorder.Timeline.After(0),
                Summary = finding.Summary,
                Explanation = experiment.Explanation,
            },
            Recorder.Histories());
        return finding;
    }

    private async Task<Finding> FindAsync(ISimulatedExperiment simulated, CancellationToken cancellation)
    {
        try
        {
            return await simulated.RunAsync(Recorder, seed, cancellation);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return Finding.Unknown(Finding.Stopped);
        }
    }
}
