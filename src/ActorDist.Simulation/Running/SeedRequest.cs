namespace ActorDist.Simulation.Running;

/// <summary>Tells a simulation process what to run. <c>Tests</c> is the path of the test assembly in its build output.</summary>
internal sealed record SeedRequest(string Tests, string Name, ScenarioCall Call, int Seed, int MaxSimulatedMinutes)
{
    public const string FileName = "request.json";

    public bool WaitsForDebugger { get; init; }

    /// <summary>Whether the process runs from a rewritten copy of the build output.</summary>
    public bool IsCopy { get; init; }

    /// <inheritdoc cref="RandomFaults.Selected"/>
    public IReadOnlyList<int>? Faults { get; init; }
}

/// <summary>The result of one seed. The failure is null if the scenario passed.</summary>
internal sealed record SeedOutcome(string? Failure, double SimulatedSeconds, double CpuSeconds, string Trace, string Steps)
{
    public const string FileName = "outcome.json";

    public int FaultsDrawn { get; init; }

    public IReadOnlyList<TimelineEvent> Events { get; init; } = [];

    public IReadOnlyList<TimelineEvent> AroundCounterexample { get; init; } = [];

    /// <inheritdoc cref="ScenarioRun.Notes"/>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Facts that may explain a failure.</summary>
    public IReadOnlyList<string> Hints { get; init; } = [];

    /// <summary>Compares the exception's type and the start of its message, without numbers.</summary>
    public bool FailsLike(SeedOutcome other) => Failure is not null && Kind().SequenceEqual(other.Kind());

    public override string ToString() => $"{SimulatedSeconds:0} s simulated in {CpuSeconds:0.0} s of CPU time; steps {Steps}; trace {Trace}";

    private IEnumerable<char> Kind() => string.Concat(Failure!.Split('\n')[0].Split(':').Take(2)).Where(char.IsLetter);
}
