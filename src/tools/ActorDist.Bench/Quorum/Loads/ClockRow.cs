namespace ActorDist.Bench.Quorum.Loads;

/// <summary>An operation on vector clocks of five entries.</summary>
/// <param name="Operation">The operation's name.</param>
/// <param name="Nanoseconds">The time per operation in the median batch.</param>
/// <param name="AllocatedBytes">Allocations per operation.</param>
internal sealed record ClockRow(string Operation, double Nanoseconds, double AllocatedBytes);
