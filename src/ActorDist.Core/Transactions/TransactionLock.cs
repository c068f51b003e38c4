using System.Text;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Transactions;

/// <summary>
/// A register's vote for a transaction. It blocks other writes until the transaction commits or aborts here. It lists all participants, so
/// any node that encounters it can finish the transaction for a failed coordinator.
/// </summary>
/// <param name="Transaction">The attempt's ID, never reused with other participants or stamps. Its sequence is the number of batched client
/// transactions.</param>
/// <param name="Participants">All participating registers.</param>
/// <param name="Write">The pending write, or null for a read lock.</param>
public sealed record TransactionLock(OpId Transaction, IReadOnlyList<Participant> Participants, PlannedWrite? Write)
{
    /// <summary>Maximum number of registers in a transaction.</summary>
    public const int MaxParticipants = 32;

    private const int HeadBytes = 64;

    /// <summary>The number of client transactions in this batch. Each gets its own version on every written register.</summary>
    public long Count => (long)Transaction.Sequence;

    /// <summary>An upper bound on the encoded size of the ID and the participant list.</summary>
    internal int BytesWithoutWrite => HeadBytes + Participants.Sum(participant => HeadBytes + Encoding.UTF8.GetByteCount(participant.Key));
}

/// <summary>A write that is applied when its transaction commits.</summary>
/// <param name="Exists">False deletes it.</param>
/// <param name="Content">New content.</param>
public sealed record PlannedWrite(bool Exists, ReadOnlyMemory<byte> Content)
{
    /// <summary>The results to record with a put. Since cluster version 11.</summary>
    internal IReadOnlyList<PlannedRecord> Records { get; init; } = [];
}
