using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.Exercises;

/// <summary>The result of an exercise. The reason says what went wrong, or what the program has withstood.</summary>
internal sealed record ExerciseOutcome(Verdict Verdict, string Reason)
{
    public const string FileName = "outcome.json";

    /// <summary>All operations and faults, in virtual time.</summary>
    public IReadOnlyList<RunEvent> Steps { get; init; } = [];

    /// <summary>The steps that led to a verdict other than held, and the last error of each node.</summary>
    public IReadOnlyList<RunEvent> Counterexample { get; init; } = [];
}
