using ActorDist.Lab.Demo;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Experiments;

/// <summary>An experiment done once and kept in a folder, with its report.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="world">Where it happens.</param>
/// <param name="seed">Seed of what is left to chance.</param>
/// <param name="timeline">Shows it to people.</param>
internal sealed class ExperimentRun(IExperiment experiment, string world, int seed, DemoTimeline timeline)
{
    /// <summary>How many nodes, its own and more; null for its own.</summary>
    public int? Nodes { get; init; }

    /// <summary>Whether the nodes' logs and data are left whatever the verdict.</summary>
    public bool Keep { get; init; }

    /// <summary>Further options that say what was run, as they follow on a command line.</summary>
    public string Options { get; init; } = "";

    /// <summary>Told of the cluster once it is up, and with null before it is ended; null where nobody looks at it.</summary>
    public Action<ClusterHome?>? Shown { get; init; }

    /// <summary>What happens, while it happens.</summary>
    public RunRecorder Recorder { get; } = new(timeline);

    /// <summary>Does it.</summary>
    /// <param name="folder">Where it is kept.</param>
    /// <param name="cancellation">Ends it early; what was recorded until then is judged.</param>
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
