namespace ActorDist.Harness.Runs;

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
}
