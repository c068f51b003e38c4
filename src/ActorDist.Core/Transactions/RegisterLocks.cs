using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Transactions;

/// <summary>What a register knows of transactions. Immutable.</summary>
/// <param name="Fence">How often it has denied one.</param>
/// <param name="Writer">The transaction that will change it if it commits.</param>
/// <param name="Readers">Those that have read it and rest on that; never beside a writer.</param>
/// <param name="Open">Committed ones that are settled here and may still hold locks elsewhere.</param>
public sealed record RegisterLocks(
    long Fence, TransactionLock? Writer, IReadOnlyList<TransactionLock> Readers, IReadOnlyList<TransactionLock> Open)
{
    /// <summary>Most read locks in a stored state. New ones count towards <see cref="MaxOpen"/>.</summary>
    public const int MaxReaders = 32;

    /// <summary>Most committed transactions that are not over yet.</summary>
    public const int MaxOpen = 16;

    /// <summary>Most bytes of all locks and marks but for what a writer plans: each names all that take part.</summary>
    public const int MaxBytes = 256 * 1024;

    /// <summary>A register that no transaction has met.</summary>
    public static RegisterLocks None { get; } = new(0, null, [], []);

    /// <summary>Whether a plain change must wait.</summary>
    public bool IsLocked => Writer is not null || Readers.Count > 0;

    /// <summary>Whether it must be kept though the register is deleted.</summary>
    public bool IsInUse => IsLocked || Open.Count > 0;

    /// <summary>The lock of a transaction; null where it holds none.</summary>
    public TransactionLock? Find(OpId transaction) =>
        Writer?.Transaction == transaction ? Writer : Readers.FirstOrDefault(reader => reader.Transaction == transaction);

    /// <summary>Whether one more is too much beside those that there are.</summary>
    internal bool HasRoomFor(TransactionLock wanted) =>
        Readers.Concat(Open).Append(wanted).Sum(one => one.NamingBytes) <= MaxBytes;

    /// <summary>Without the marks of transactions that are over; the same where it has none of them.</summary>
    internal RegisterLocks Forget(IReadOnlyList<OpId> spent) =>
        Open.Any(open => spent.Contains(open.Transaction)) ? this with { Open = [.. Open.Where(open => !spent.Contains(open.Transaction))] } : this;

    internal RegisterLocks Without(OpId transaction) => this with
    {
        Writer = Writer?.Transaction == transaction ? null : Writer,
        Readers = [.. Readers.Where(reader => reader.Transaction != transaction)],
    };
}
