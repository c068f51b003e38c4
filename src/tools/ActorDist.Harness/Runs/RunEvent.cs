namespace ActorDist.Harness.Runs;

/// <summary>An entry in a run's event log.</summary>
/// <param name="Seconds">Since the run's start.</param>
/// <param name="What">A short label.</param>
/// <param name="Detail">The description.</param>
internal sealed record RunEvent(double Seconds, string What, string Detail);
