namespace ActorDist.Bench.Upkeep;

/// <summary>What one step of an <see cref="UpkeepRun"/> took.</summary>
/// <param name="Step">What was done.</param>
/// <param name="Seconds">From its start to its end.</param>
/// <param name="CpuSeconds">Processor time of the nodes that ran all the while.</param>
/// <param name="AnonymousBytes">The most memory that one of them had at its end.</param>
internal sealed record UpkeepStep(string Step, double Seconds, double CpuSeconds, long AnonymousBytes);
