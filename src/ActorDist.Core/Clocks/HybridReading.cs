namespace ActorDist.Core.Clocks;

/// <summary>A new timestamp and the updated clock.</summary>
/// <param name="Timestamp">Greater than every timestamp that the clock has issued or received.</param>
/// <param name="Clock">The updated clock.</param>
/// <param name="RaisesCeiling">If true, store the new <see cref="HybridLogicalClock.Ceiling"/> durably before using the timestamp.</param>
internal sealed record HybridReading(HybridTimestamp Timestamp, HybridLogicalClock Clock, bool RaisesCeiling);
