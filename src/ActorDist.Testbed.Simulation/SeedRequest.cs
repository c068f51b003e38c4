namespace ActorDist.Testbed;

/// <summary>Tells a simulation process which test to run.</summary>
internal sealed record SeedRequest(string Class, string Method, IReadOnlyList<string> Arguments, int Seed, int MaxSimulatedMinutes)
{
    public const string FileName = "request.json";

    public bool WaitsForDebugger { get; init; }
}

/// <summary>The reply. The failure is null if the test passed.</summary>
internal sealed record SeedOutcome(string? Failure, double SimulatedSeconds, double CpuSeconds, string Trace)
{
    public const string FileName = "outcome.json";

    public override string ToString() => $"{SimulatedSeconds:0} s simulated in {CpuSeconds:0.0} s of CPU time; trace {Trace}";
}
