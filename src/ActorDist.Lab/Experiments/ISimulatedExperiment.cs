using ActorDist.Lab.Runs;

namespace ActorDist.Lab.Experiments;

/// <summary>An experiment that needs no node: everything happens in this process, and chance comes from the seed.</summary>
internal interface ISimulatedExperiment : IExperiment
{
    /// <summary>The same experiment on node processes, if there is one.</summary>
    IClusterExperiment? OnProcesses => null;

    /// <summary>The same experiment on something that breaks one rule, by what is broken. The claim must come out violated there.</summary>
    IReadOnlyDictionary<string, ISimulatedExperiment> Mutants { get; }

    /// <summary>Does it.</summary>
    /// <param name="run">Keeps what happens, and shows it to people.</param>
    /// <param name="seed">Decides all that is left to chance.</param>
    /// <param name="cancellation">Ends it.</param>
    Task<Finding> RunAsync(RunRecorder run, int seed, CancellationToken cancellation);
}
