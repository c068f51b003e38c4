using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers;

/// <summary>What <c>lab bench-registers</c> was asked for.</summary>
/// <param name="Load">How long and with how many keys the workloads run.</param>
/// <param name="Rounds">How often each system runs; medians are shown.</param>
/// <param name="Systems">The names of the systems, in the order in which they run.</param>
/// <param name="LeaderOnly">Whether all clients of etcd go to its leader.</param>
/// <param name="Profile">The settings of every node of ours.</param>
/// <param name="Settings">Settings over the profile, path=value.</param>
internal sealed record BenchOptions(
    LoadOptions Load,
    int Rounds,
    IReadOnlyList<string> Systems,
    bool LeaderOnly,
    string Profile,
    IReadOnlyList<string> Settings)
{
    /// <summary>How the members are connected.</summary>
    public BenchNetwork Network { get; init; } = BenchNetwork.Production;

    /// <summary>The node's program; null for that of this build.</summary>
    public string? Program { get; init; }

    /// <summary>The workloads, in the order in which they run.</summary>
    public IReadOnlyList<BenchWorkload> Workloads { get; init; } = BenchWorkload.All;

    /// <summary>Whether one member of each system is dead while it is measured.</summary>
    public bool IsOneDown { get; init; }

    /// <summary>The program of another version, which runs in etcd's place; null for none.</summary>
    public string? Beside { get; init; }
}
