using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.AppChecks;

namespace ActorDist.AppTest.Runs;

/// <summary>The verdict of one run, with its reason.</summary>
internal sealed record TestResult(Verdict Verdict, string Reason)
{
    /// <summary>Null unless the verdict is violated.</summary>
    public ViolationKind? Kind { get; init; }

    /// <summary>The calls and faults that show the violation.</summary>
    public IReadOnlyList<RunEvent> Story { get; init; } = [];

    /// <summary>Each time that a write in the story was sent.</summary>
    public IReadOnlyList<Attempt> Attempts { get; init; } = [];

    /// <summary>The messages that those attempts caused, and the faults among them. Only the simulator records them.</summary>
    public IReadOnlyList<SequenceRow> Messages { get; init; } = [];

    /// <inheritdoc cref="TestEndedException.Details"/>
    public IReadOnlyList<string> Details { get; init; } = [];

    public IReadOnlyList<RunEvent> Events { get; init; } = [];

    public IReadOnlyList<RunFault> Faults { get; init; } = [];

    /// <summary>The numbers of the faults that had begun when the run ended.</summary>
    public IReadOnlyList<int> Injected { get; init; } = [];

    public IReadOnlyDictionary<string, long> Counts { get; init; } = new Dictionary<string, long>(StringComparer.Ordinal);

    /// <summary>The calls, for the report's player.</summary>
    public IReadOnlyList<Mark> Calls { get; init; } = [];
}
