namespace ActorDist.Simulation;

/// <summary>How <see cref="SimulationRunner"/> runs a scenario.</summary>
public sealed record SimulationOptions
{
    /// <summary>Runs the seeds from 1 to this number, until one fails. ACTORDIST_SIMULATION_SEED=7 or 1-100 overrides it.</summary>
    public int Seeds { get; init; } = 10;

    /// <summary>The number of seeds that run at once. All tests of a process together use at most one per processor.</summary>
    public int Parallelism { get; init; } = Environment.ProcessorCount;

    /// <summary>Fails a seed that has not ended after this much virtual time.</summary>
    public int MaxSimulatedMinutes { get; init; } = 60;

    /// <summary>The real time spent on rerunning a failed seed with fewer random faults. Zero turns minimization off.</summary>
    public int MinimizeSeconds { get; init; } = 60;

    /// <summary>Runs each seed twice, and fails if the steps differ.</summary>
    public bool CheckDeterminism { get; init; }

    /// <summary>Gets a line for each seed.</summary>
    public Action<string> Output { get; init; } = Console.WriteLine;
}
