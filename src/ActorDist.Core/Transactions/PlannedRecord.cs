using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.Transactions;

/// <summary>The result of a transaction with an acknowledged key. It joins a register's records when the transaction commits.</summary>
/// <param name="Id">A hash of the register and the key.</param>
/// <param name="Request">The key's fingerprint (<see cref="KeyedRequest"/>).</param>
/// <param name="Attempt">The attempt, which the coordinator has checked against the state that the vote validates.</param>
/// <param name="Reply">The encoded result.</param>
internal sealed record PlannedRecord(OpId Id, ulong Request, CallAttempt Attempt, ReadOnlyMemory<byte> Reply)
{
    /// <summary>The most records that one write may carry.</summary>
    public const int MaxPerWrite = 64;
}
