using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers;

/// <summary>Options of <c>lab bench-registers</c>.</summary>
/// <param name="Load">The key count and durations.</param>
/// <param name="Rounds">How often each system runs; medians are shown.</param>
/// <param name="Systems">The names of the systems, in the order in which they run.</param>
/// <param name="LeaderOnly">Whether all clients of etcd go to its leader.</param>
/// <param name="Profile">The settings of every node of ours.</param>
/// <param name="Settings">Overrides of the profile, path=value.</param>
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

    /// <summary>The node executable, or null for this build's.</summary>
    public string? Program { get; init; }

    /// <summary>The workloads, in the order in which they run.</summary>
    public IReadOnlyList<BenchWorkload> Workloads { get; init; } = BenchWorkload.All;

    /// <summary>Whether one member of each system is dead while it is measured.</summary>
    public bool IsOneDown { get; init; }

    /// <summary>Another version's executable to compare with instead of etcd, if any.</summary>
    public string? Beside { get; init; }
}
