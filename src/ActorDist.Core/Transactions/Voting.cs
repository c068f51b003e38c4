using System.Runtime.InteropServices;

namespace ActorDist.Core.Transactions;

/// <summary>
/// A register's role in multi-register transactions. As in Gray and Lamport's "Consensus on Transaction Commit", each participant's vote is
/// decided by its own consensus. A transaction is committed once all of its registers have voted for it, so a coordinator crash cannot
/// block it.
/// </summary>
internal static class Voting
{
    /// <summary>Applies a step.</summary>
    /// <param name="register">The register before it.</param>
    /// <param name="step">The step.</param>
    /// <returns>What changes, and the answer.</returns>
    public static Voted Apply(in Voter register, TransactionStep step)
    {
        var (locks, id) = (register.Locks.Forget(step.Spent), step.Lock.Transaction);
        switch (step.Kind)
        {
            case StepKind.Forget:
                return new Voted(new Vote(VoteKind.Nothing), locks.Forget([id]));
            case StepKind.Commit or StepKind.Abort when locks.Find(id) is not { } held:
                return new Voted(new Vote(VoteKind.Nothing), locks);
            case StepKind.Abort:
                return Unlock(register, locks.Without(id));
            case StepKind.Commit:
                var settled = locks.Find(id)!;
                var without = locks.Without(id);
                without = without with { Open = [.. without.Open, settled with { Write = null }] };
                var voted = settled.Write is null
                    ? Unlock(register, without)
                    : new Voted(new Vote(VoteKind.Settled), without) { Write = settled.Write, Versions = settled.Count };
                return voted with { IsCommitted = true };
        }

        if (register.HasVotedFor)
            return new Voted(new Vote(VoteKind.Voted), locks);
        var stamp = step.Stamp;
        var isOutdated = locks.Fence != stamp.Fence || register.Version > stamp.Version;
        var wasCreated = stamp.WasAbsent && register.Exists && register.Version == stamp.Version;
        if (step.Kind == StepKind.Lock && !isOutdated && !wasCreated)
            return Lock(register with { Locks = locks }, step.Lock, stamp);
        if (!isOutdated || register.Version < stamp.Version)
            return Deny(register, stamp);

        // Answer Never only if the register still has all records since the stamp. For an absent register, copy the locks to force a write.
        // Its version may be a floor that only one replica has, and every later majority must refuse too.
        var refusal = new Vote(register.Forgotten > stamp.Version ? VoteKind.Forgotten : VoteKind.Never);
        return new Voted(refusal, register.Exists || locks.IsInUse ? locks : locks with { });
    }

    /// <summary>
    /// Permanently refuses a transaction. An absent register does so by moving its version past the stamp, because tombstone collection
    /// would lose a fence. The stamp may be ahead if it was read from a higher version floor. A register that has a value or a lock cannot
    /// skip versions, so it keeps the distance in its fence until it has neither.
    /// </summary>
    private static Voted Deny(in Voter register, Stamp stamp)
    {
        var distance = stamp.Version + 1 - register.Version;
        return register.Exists || register.Locks.IsLocked
            ? new Voted(new Vote(VoteKind.Never), register.Locks with { Fence = Math.Max(register.Locks.Fence + 1, distance) })
            : new Voted(new Vote(VoteKind.Never), register.Locks) { Versions = distance };
    }

    /// <summary>
    /// When an absent register loses its last lock, converts its fence into versions, because tombstone collection would lose the fence.
    /// </summary>
    private static Voted Unlock(in Voter register, RegisterLocks locks) => register.Exists || locks.IsLocked || locks.Fence == 0
        ? new Voted(new Vote(VoteKind.Settled), locks)
        : new Voted(new Vote(VoteKind.Settled), locks with { Fence = 0 }) { Versions = locks.Fence };

    private static Voted Lock(in Voter register, TransactionLock wanted, Stamp stamp)
    {
        var locks = register.Locks;
        if (register.Version < stamp.Version || locks.Writer is not null || wanted.Write is not null && locks.Readers.Count > 0)
            return new Voted(new Vote(VoteKind.Busy, locks.Writer ?? locks.Readers.FirstOrDefault()), locks);

        // Count readers toward MaxOpen. Each one that commits becomes an open transaction, and older nodes cannot decode more than that
        // many.
        if (locks.Open.Count + locks.Readers.Count >= RegisterLocks.MaxOpen || !locks.HasRoomFor(wanted))
            return new Voted(new Vote(VoteKind.Busy, locks.Open.Concat(locks.Readers).First()), locks);
        return new Voted(
            new Vote(VoteKind.Voted), wanted.Write is null ? locks with { Readers = [.. locks.Readers, wanted] } : locks with { Writer = wanted });
    }
}

/// <summary>A register's state before a transaction step.</summary>
/// <param name="Version">Its version.</param>
/// <param name="Forgotten">Votes for the step's transaction at this version or before may have been forgotten.</param>
/// <param name="Exists">Whether it has content.</param>
/// <param name="Locks">What it knows of transactions.</param>
/// <param name="HasVotedFor">Whether it holds the step's transaction, or has settled it as committed.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Voter(long Version, long Forgotten, bool Exists, RegisterLocks Locks, bool HasVotedFor);

/// <summary>The result of a transaction step: the reply and the register's new transaction state.</summary>
internal sealed record Voted(Vote Vote, RegisterLocks Locks)
{
    /// <summary>The write to apply, or null to keep the content.</summary>
    public PlannedWrite? Write { get; init; }

    /// <summary>Whether to add the transaction to the register's deduplication records.</summary>
    public bool IsCommitted { get; init; }

    /// <summary>By how much the version rises.</summary>
    public long Versions { get; init; }
}
