namespace ActorDist.Lab.Experiments;

/// <summary>The environments that an experiment can run in.</summary>
internal static class Worlds
{
    /// <summary>In this process, without a node.</summary>
    public const string Simulated = "simulated";

    /// <summary>Node processes; links are broken by their fault switch.</summary>
    public const string Processes = "processes";

    /// <summary>Node processes with a network namespace each; links are cut by iptables.</summary>
    public const string Namespaces = "namespaces";

    public static readonly string[] All = [Simulated, Processes, Namespaces];

    /// <summary>The worlds that an experiment supports. The first is the default.</summary>
    public static IReadOnlyList<string> Of(IExperiment experiment) => experiment switch
    {
        ISimulatedExperiment { OnProcesses: not null } => [Simulated, Processes],
        ISimulatedExperiment => [Simulated],
        IClusterExperiment { NeedsSharedNetwork: true } => [Processes],
        _ => [Processes, Namespaces],
    };
}
