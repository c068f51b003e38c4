using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>The result of reading several registers.</summary>
/// <param name="States">Their states by key, or null if a read failed.</param>
/// <param name="IsSnapshot">Whether they are known to form a snapshot, because each matched the state known locally before the first
/// read.</param>
/// <param name="Error">The reason for a failed read.</param>
internal readonly record struct TransactionReadResult(Dictionary<string, RegisterState>? States, bool IsSnapshot, string? Error);
