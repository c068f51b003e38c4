namespace ActorDist.Bench.MaintenanceCost;

/// <summary>The cost of one step of an <see cref="MaintenanceRun"/>.</summary>
/// <param name="Step">The step's name.</param>
/// <param name="Seconds">From its start to its end.</param>
/// <param name="CpuSeconds">The CPU time of the nodes that ran throughout the step.</param>
/// <param name="AnonymousBytes">Their largest anonymous memory at its end.</param>
internal sealed record MaintenanceStep(string Step, double Seconds, double CpuSeconds, long AnonymousBytes);
