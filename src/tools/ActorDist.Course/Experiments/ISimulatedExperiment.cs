using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments;

/// <summary>An experiment that runs in this process, without nodes. All randomness comes from the seed.</summary>
internal interface ISimulatedExperiment : IExperiment
{
    /// <summary>The same experiment on node processes, if there is one.</summary>
    IClusterExperiment? OnProcesses => null;

    /// <summary>Deliberately broken variants, keyed by their defect. Each must violate the claim.</summary>
    IReadOnlyDictionary<string, ISimulatedExperiment> Mutants { get; }

    /// <summary>Runs the experiment.</summary>
    Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation);
}
