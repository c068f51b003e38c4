namespace ActorDist.Bench.Recipes;

/// <summary>Acquire and release, measured on one system.</summary>
/// <param name="System">The system.</param>
/// <param name="Contenders">The number of clients competing for the lock.</param>
/// <param name="CyclesPerSecond">Total acquire-release cycles per second.</param>
/// <param name="P50Ms">The median cycle time, including queueing.</param>
/// <param name="P99Ms">99th percentile of it.</param>
/// <param name="Failed">Failed cycles.</param>
/// <param name="FirstError">The first error.</param>
internal sealed record LockRow(
    string System, int Contenders, double CyclesPerSecond, double P50Ms, double P99Ms, long Failed, string? FirstError);
