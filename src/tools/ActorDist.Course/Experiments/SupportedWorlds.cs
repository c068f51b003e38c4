using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments;

internal static class SupportedWorlds
{
    /// <summary>The worlds that an experiment supports. The first is the default.</summary>
    public static IReadOnlyList<string> Of(IExperiment experiment) => experiment switch
    {
        ISimulatedExperiment { OnProcesses: not null } => [Worlds.Simulated, Worlds.Processes],
        ISimulatedExperiment => [Worlds.Simulated],
        IClusterExperiment { NeedsSharedNetwork: true } => [Worlds.Processes],
        _ => [Worlds.Processes, Worlds.Namespaces],
    };
}
