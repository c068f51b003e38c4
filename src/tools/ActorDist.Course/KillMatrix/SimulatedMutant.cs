using ActorDist.Course.Experiments;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.KillMatrix;

/// <summary>A broken variant of a simulated experiment, whose own checks must catch it.</summary>
internal sealed class SimulatedMutant(string name, ISimulatedExperiment experiment) : IMutant
{
    private const int Seed = 1;

    /// <summary>The mutants of all simulated experiments.</summary>
    public static IReadOnlyList<SimulatedMutant> All { get; } =
    [
        .. ExperimentCommand.Experiments.OfType<ISimulatedExperiment>()
            .SelectMany(each => each.Mutants.Select(mutant => new SimulatedMutant(mutant.Key, mutant.Value))),
    ];

    public string Name => name;

    public string World => Worlds.Simulated;

    public IReadOnlyList<string> Catchers => [experiment.Name];

    public async Task<(Verdict Verdict, string? Reason)> MeetAsync(string catcher, CancellationToken cancellation)
    {
        var finding = await experiment.RunAsync(new RunRecorder(new DemoTimeline(silent: true)), Seed, cancellation);
        return (finding.Verdict, finding.Reason);
    }
}
