using ActorDist.Harness.Runs;

namespace ActorDist.NodeVerification.Soak;

/// <summary>Options of a soak.</summary>
/// <param name="Time">No round starts after this time.</param>
/// <param name="MostRounds">The round limit, if any.</param>
/// <param name="FaultTime">The length of each round's fault period.</param>
/// <param name="Seed">The first round's seed.</param>
/// <param name="Nodes">How many nodes.</param>
/// <param name="Workloads">The workloads to draw from.</param>
/// <param name="Nemeses">The nemeses to draw from.</param>
/// <param name="World">One of <see cref="Worlds"/>.</param>
/// <param name="Settings">Setting overrides for every node.</param>
internal sealed record SoakOptions(
    TimeSpan Time,
    int? MostRounds,
    TimeSpan FaultTime,
    int Seed,
    int Nodes,
    IReadOnlyList<string> Workloads,
    IReadOnlyList<string> Nemeses,
    string World,
    IReadOnlyList<string> Settings)
{
    /// <summary>Its timeouts are short enough for the faults of a round to remove members.</summary>
    public const string DefaultProfile = "lab";

    /// <summary>The profile that sets the nodes' timeouts.</summary>
    public string Profile { get; init; } = DefaultProfile;

    /// <summary>The nemeses that the user named. Each must take effect in some round.</summary>
    public IReadOnlyList<string> RequiredNemeses { get; init; } = [];
}
