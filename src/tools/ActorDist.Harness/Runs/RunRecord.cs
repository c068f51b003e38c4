using ActorDist.Harness.Verdicts;

namespace ActorDist.Harness.Runs;

/// <summary>The saved record of a run, excluding its histories and checker results.</summary>
/// <param name="Experiment">Its name on the command line.</param>
/// <param name="Claim">The statement under test.</param>
/// <param name="World">simulated, processes or namespaces.</param>
/// <param name="Seed">The random seed.</param>
/// <param name="Command">The command line that reproduces the run.</param>
/// <param name="Began">The wall-clock start time. All other times use one monotonic clock.</param>
/// <param name="Nodes">The node names. Empty for a simulation.</param>
/// <param name="Settings">Overrides of the lab profile.</param>
/// <param name="Verdict">Whether the claim held.</param>
/// <param name="Reason">The explanation, or null if the claim held.</param>
/// <param name="Counts">Named measurements.</param>
/// <param name="Events">The event log.</param>
/// <param name="Phases">The run's parts.</param>
/// <param name="Faults">The injected faults.</param>
/// <param name="Availability">Outcome counts by store, phase and side.</param>
internal sealed record RunRecord(
    string Experiment,
    string Claim,
    string World,
    int Seed,
    string Command,
    DateTimeOffset Began,
    IReadOnlyList<string> Nodes,
    IReadOnlyList<string> Settings,
    Verdict Verdict,
    string? Reason,
    IReadOnlyDictionary<string, long> Counts,
    IReadOnlyList<RunEvent> Events,
    IReadOnlyList<RunPhase> Phases,
    IReadOnlyList<RunFault> Faults,
    IReadOnlyList<Availability> Availability)
{
    /// <summary>The measurement tables.</summary>
    public IReadOnlyList<RunTable> Tables { get; init; } = [];

    /// <summary>The messages to draw, in send order. Empty if none were captured.</summary>
    public IReadOnlyList<RunMessage> Messages { get; init; } = [];

    /// <summary>The run's <see cref="Timeline"/>.</summary>
    public IReadOnlyList<Mark> Marks { get; init; } = [];

    /// <summary>The few calls and faults that show a violation.</summary>
    public IReadOnlyList<RunEvent> Story { get; init; } = [];

    /// <summary>The result in one sentence, with its numbers.</summary>
    public string? Summary { get; init; }

    /// <summary>The mechanism that should make the claim hold. Only experiments have one.</summary>
    public string? Explanation { get; init; }
}
