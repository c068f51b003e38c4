using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Transactions;

/// <summary>A register's transaction state. Immutable.</summary>
/// <param name="Fence">Rises when the register denies a transaction.</param>
/// <param name="Writer">The write lock, if any.</param>
/// <param name="Readers">The read locks. Empty if there is a writer.</param>
/// <param name="Open">The commit markers: transactions that have committed here and may still hold locks elsewhere.</param>
public sealed record RegisterLocks(
    long Fence, TransactionLock? Writer, IReadOnlyList<TransactionLock> Readers, IReadOnlyList<TransactionLock> Open)
{
    /// <summary>Maximum number of read locks in a stored state. New ones count towards <see cref="MaxOpen"/>.</summary>
    public const int MaxReaders = 32;

    /// <summary>Maximum number of committed transactions that may still hold locks elsewhere.</summary>
    public const int MaxOpen = 16;

    /// <summary>
    /// Maximum bytes of all locks and open transactions, excluding the pending write. Each entry lists all of its participants.
    /// </summary>
    public const int MaxBytes = 256 * 1024;

    /// <summary>The state of a register that no transaction has used.</summary>
    public static RegisterLocks None { get; } = new(0, null, [], []);

    /// <summary>Whether a non-transactional write must wait.</summary>
    public bool IsLocked => Writer is not null || Readers.Count > 0;

    /// <summary>Whether this state must be kept even if the register is deleted.</summary>
    public bool IsInUse => IsLocked || Open.Count > 0;

    /// <summary>A transaction's lock, or null if it holds none.</summary>
    public TransactionLock? Find(OpId transaction) =>
        Writer?.Transaction == transaction ? Writer : Readers.FirstOrDefault(reader => reader.Transaction == transaction);

    /// <summary>Whether another lock fits within the size limit.</summary>
    internal bool HasRoomFor(TransactionLock wanted) =>
        Readers.Concat(Open).Append(wanted).Sum(entry => entry.BytesWithoutWrite) <= MaxBytes;

    /// <summary>Removes finished transactions from the open list. Returns this instance if none is listed.</summary>
    internal RegisterLocks Forget(IReadOnlyList<OpId> finished)
    {
        if (!Open.Any(open => finished.Contains(open.Transaction)))
            return this;
        return this with { Open = [.. Open.Where(open => !finished.Contains(open.Transaction))] };
    }

    internal RegisterLocks Without(OpId transaction) => this with
    {
        Writer = Writer?.Transaction == transaction ? null : Writer,
        Readers = [.. Readers.Where(reader => reader.Transaction != transaction)],
    };
}
