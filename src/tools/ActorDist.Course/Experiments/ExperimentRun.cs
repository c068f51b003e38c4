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
        var trial = await TrialAsync(cancellation);
        var command = Installation.Current.Hint("./scripts/lab.sh run ")
            + $"{experiment.Name} --world {world} --seed {seed}{(Nodes is null ? "" : $" --nodes {Nodes}")}{Options}";
        var run = Recorder.Record(experiment.Name, experiment.Claim, world, seed, command, began, trial.Finding);
        run = run with { Nodes = trial.Nodes, Settings = trial.Settings, Explanation = experiment.Explanation };
        folder.Write(run, Recorder.Histories());
        return trial.Finding;
    }

    private async Task<Trial> TrialAsync(CancellationToken cancellation)
    {
        if (experiment is IClusterExperiment onCluster)
        {
            var trial = new ClusterTrial(onCluster, timeline, Recorder, seed) { Shown = Shown };
            return await trial.RunAsync(Nodes, inNamespaces: world is Worlds.Namespaces, Keep, cancellation);
        }

        var simulated = (ISimulatedExperiment)experiment;
        return new Trial(await ClusterTrial.FindAsync(() => simulated.RunAsync(Recorder, seed, cancellation), cancellation), [], []);
    }
}
