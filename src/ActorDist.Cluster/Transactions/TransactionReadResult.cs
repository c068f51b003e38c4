using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>The result of reading several registers.</summary>
/// <param name="Read">Their states by key, or null if a read failed.</param>
/// <param name="IsOfOneMoment">Whether they are known to form a snapshot, because each matched the state known locally before the first
/// read.</param>
/// <param name="Error">The reason for a failed read.</param>
internal readonly record struct TransactionReadResult(Dictionary<string, RegisterState>? Read, bool IsOfOneMoment, string? Error);
