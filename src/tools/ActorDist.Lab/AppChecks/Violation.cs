using ActorDist.Harness.Runs;

namespace ActorDist.Lab.AppChecks;

/// <summary>Something that a correct application cannot do. It holds none of the user's queries, headers or bodies.</summary>
/// <param name="Kind">What went wrong.</param>
/// <param name="Sentence">The finding.</param>
/// <param name="Steps">The calls that show it.</param>
internal sealed record Violation(ViolationKind Kind, string Sentence, IReadOnlyList<RunEvent> Steps)
{
    /// <summary>How many writes are known to be affected in this way.</summary>
    public int Count { get; init; } = 1;

    /// <summary>The write that it is about, if one is known.</summary>
    public CheckedWrite? Write { get; init; }

    /// <summary>Another write whose messages belong to the story, such as the one that has wrongly replaced it.</summary>
    public CheckedWrite? OtherWrite { get; init; }

    /// <summary>If no read tells which write is wrong, the same finding about each that could be. The likeliest comes first.</summary>
    public IReadOnlyList<Violation> Suspects { get; init; } = [];

    /// <summary>The last time at which all was well, if that is after the first step. Earlier faults cannot be the cause.</summary>
    public double? WellAt { get; init; }
}

/// <summary>The most serious kind comes first.</summary>
internal enum ViolationKind
{
    Lost,
    Repeated,
    Wrong,
    Stale,
    Unavailable,
    Crashed,
    Unhealthy,
}
