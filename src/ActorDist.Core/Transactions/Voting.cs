using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Transactions;

/// <summary>
/// A register's role in multi-register transactions. As in Gray and Lamport's "Consensus on Transaction Commit", each participant's vote is
/// decided by its own consensus. A transaction is committed once all of its registers have voted for it, so a coordinator crash cannot
/// block it. See docs/internals/transaction-commit.md.
/// </summary>
internal static class Voting
{
    /// <summary>Applies a step to a register, and returns the reply and the changes.</summary>
    public static StepResult Apply(in Voter register, TransactionStep step)
    {
        var locks = register.Locks.Forget(step.Spent);
        var transaction = step.Lock.Transaction;
        return step.Kind switch
        {
            StepKind.Commit => Commit(register, locks, transaction),
            StepKind.Abort => Abort(register, locks, transaction),
            StepKind.Forget => new StepResult(new Vote(VoteKind.Nothing), locks.Forget([transaction])),
            _ => LockOrDeny(register, locks, step),
        };
    }

    private static StepResult LockOrDeny(in Voter register, RegisterLocks locks, TransactionStep step)
    {
        // A vote is final. Another node may already have seen all votes, and told the client that the transaction committed.
        if (register.HasVotedFor)
            return new StepResult(new Vote(VoteKind.Voted), locks);

        // A higher version means that the transaction planned its writes on an old value. Another fence means that it may have been denied.
        var stamp = step.Stamp;
        var isOutdated = locks.Fence != stamp.Fence || register.Version > stamp.Version;
        var wasCreated = stamp.WasAbsent && register.Exists && register.Version == stamp.Version;
        if (step.Kind == StepKind.Lock && !isOutdated && !wasCreated)
            return Lock(register with { Locks = locks }, step.Lock, stamp);

        // The stamp matches now or could match later, so a delayed Lock step could still get a vote.
        if (!isOutdated || register.Version < stamp.Version)
            return Deny(register, stamp);

        // If records since the stamp were evicted, one of them may have been this transaction's commit.
        var refusal = new Vote(register.Forgotten > stamp.Version ? VoteKind.Forgotten : VoteKind.Never);
        if (register.Exists || locks.IsInUse)
            return new StepResult(refusal, locks);

        // An absent register's version may be a floor that only one replica has. Copying the locks forces a write, so that every later
        // majority refuses too.
        return new StepResult(refusal, locks with { });
    }

    private static StepResult Lock(in Voter register, TransactionLock wanted, Stamp stamp)
    {
        var locks = register.Locks;
        var isWrite = wanted.Write is not null;
        var conflicts = locks.Writer is not null || (isWrite && locks.Readers.Count > 0);
        if (conflicts || register.Version < stamp.Version)
            return new StepResult(new Vote(VoteKind.Busy, locks.Writer ?? locks.Readers.FirstOrDefault()), locks);

        // Count readers toward MaxOpen. Each one that commits becomes an open transaction.
        if (locks.Open.Count + locks.Readers.Count >= RegisterLocks.MaxOpen || !locks.HasRoomFor(wanted))
            return new StepResult(new Vote(VoteKind.Busy, locks.Open.Concat(locks.Readers).First()), locks);

        var locked = isWrite ? locks with { Writer = wanted } : locks with { Readers = [.. locks.Readers, wanted] };
        return new StepResult(new Vote(VoteKind.Voted), locked);
    }

    /// <summary>
    /// Permanently refuses a transaction. An absent register does so by moving its version past the stamp, because tombstone collection
    /// would lose a fence. The stamp may be ahead if it was read from a higher version floor. A register that has a value or a lock cannot
    /// skip versions, so it keeps the distance in its fence until it has neither.
    /// </summary>
    private static StepResult Deny(in Voter register, Stamp stamp)
    {
        var never = new Vote(VoteKind.Never);
        var distance = stamp.Version + 1 - register.Version;
        if (register.Exists || register.Locks.IsLocked)
            return new StepResult(never, register.Locks with { Fence = Math.Max(register.Locks.Fence + 1, distance) });
        return new StepResult(never, register.Locks) { AddedVersions = distance };
    }

    private static StepResult Commit(in Voter register, RegisterLocks locks, OpId transaction)
    {
        if (locks.Find(transaction) is not { } held)
            return new StepResult(new Vote(VoteKind.Nothing), locks);

        // Keep a commit marker. Other registers may still hold locks, and a node that finds one would abort it if this vote were gone.
        var released = locks.Without(transaction);
        released = released with { Open = [.. released.Open, held with { Write = null }] };
        if (held.Write is null)
            return Unlock(register, released) with { IsCommitted = true };
        return new StepResult(new Vote(VoteKind.Settled), released) { Write = held.Write, AddedVersions = held.Count, IsCommitted = true };
    }

    private static StepResult Abort(in Voter register, RegisterLocks locks, OpId transaction)
    {
        if (locks.Find(transaction) is null)
            return new StepResult(new Vote(VoteKind.Nothing), locks);
        return Unlock(register, locks.Without(transaction));
    }

    /// <summary>
    /// When an absent register loses its last lock, converts its fence into versions, because tombstone collection would lose the fence.
    /// </summary>
    private static StepResult Unlock(in Voter register, RegisterLocks locks)
    {
        var settled = new Vote(VoteKind.Settled);
        if (register.Exists || locks.IsLocked || locks.Fence == 0)
            return new StepResult(settled, locks);
        return new StepResult(settled, locks with { Fence = 0 }) { AddedVersions = locks.Fence };
    }
}

/// <summary>A register's state before a transaction step.</summary>
/// <param name="Version">Its version.</param>
/// <param name="Forgotten">Votes for the step's transaction at this version or before may have been forgotten.</param>
/// <param name="Exists">Whether it has content.</param>
/// <param name="Locks">Its locks and commit markers.</param>
/// <param name="HasVotedFor">Whether it holds the step's transaction, or has settled it as committed.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Voter(long Version, long Forgotten, bool Exists, RegisterLocks Locks, bool HasVotedFor);

/// <summary>The result of a transaction step: the reply and the register's new transaction state.</summary>
internal sealed record StepResult(Vote Vote, RegisterLocks Locks)
{
    /// <summary>The write to apply, or null to keep the content.</summary>
    public PlannedWrite? Write { get; init; }

    /// <summary>Whether to add the transaction to the register's deduplication records.</summary>
    public bool IsCommitted { get; init; }

    /// <summary>By how much the version rises.</summary>
    public long AddedVersions { get; init; }
}
