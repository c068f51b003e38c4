using ActorDist.Lab.AppChecks;

namespace ActorDist.AppTest.Runs;

/// <summary>Ends a test at its first violation, or if it cannot go on.</summary>
internal sealed class TestEndedException : Exception
{
    public TestEndedException(Violation violation)
        : base(violation.Sentence) => Violation = violation;

    /// <summary>Ends the test as unknown.</summary>
    public TestEndedException(string reason)
        : base(reason)
    {
    }

    public Violation? Violation { get; }

    /// <summary>Lines for the terminal, such as a reply or a log. They may hold the user's secrets, so no report has them.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];
}
