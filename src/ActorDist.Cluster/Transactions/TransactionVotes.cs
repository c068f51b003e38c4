using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Has the registers of a transaction vote, and says how that ended.</summary>
/// <param name="locks">Presents the steps to the registers.</param>
/// <param name="settlements">Has them apply what is committed.</param>
internal sealed class TransactionVotes(TransactionLocks locks, Settlements settlements)
{
    private int _voting;

    /// <summary>How it ended. Done: committed. Failed: certainly not, and it never will be.</summary>
    /// <param name="participants">All that must vote, always in one order.</param>
    /// <param name="writes">What becomes of those that are written.</param>
    /// <param name="turn">The turn at the registers. Where others want them, it lasts until they are settled.</param>
    /// <param name="count">How many transactions of clients it is.</param>
    public async Task<OutcomeKind> CommitAsync(
        IReadOnlyList<Participant> participants, IReadOnlyDictionary<string, PlannedWrite> writes, KeyTurn turn, int count = 1)
    {
        var transaction = TransactionLocks.Create(participants, count);
        var isAlone = Interlocked.Increment(ref _voting) == 1;
        try
        {
            if (await VoteAsync(transaction, writes, turn.IsContended) is not OutcomeKind.Done and var ended)
                return ended;
        }
        finally
        {
            isAlone &= Interlocked.Decrement(ref _voting) == 0;
        }

        // The client is answered now. Many at once share syncs without waiting, and nobody settles a lock of readers in passing.
        if (isAlone && !turn.IsInDemand && participants.All(participant => participant.IsWritten))
            settlements.SettleSoon(transaction);
        else
            turn.Until = settlements.SettleAsync(transaction);
        return OutcomeKind.Done;
    }

    private async Task<OutcomeKind> VoteAsync(TransactionLock transaction, IReadOnlyDictionary<string, PlannedWrite> writes, bool isContended)
    {
        var participants = transaction.Participants;

        // All at once is a round. Where others want the same, each would get some: the first register decides between them, and whoever does not get it
        // has asked no other, so nothing has to be undone and nothing can ever commit.
        var first = isContended && participants.Count > 1 ? 1 : 0;
        if (first > 0 && await locks.StepAllAsync(StepKind.Lock, transaction, [participants[0]], writes) is not [{ Kind: VoteKind.Voted }])
            return OutcomeKind.Failed;
        var asked = participants.Skip(first).ToArray();
        var votes = await locks.StepAllAsync(StepKind.Lock, transaction, asked, writes);

        // Who has neither voted nor refused it for good may vote for a late copy yet: only a denial ends it there.
        int[] open = [.. Enumerable.Range(0, asked.Length).Where(i => votes[i]?.Kind is not (VoteKind.Voted or VoteKind.Never))];
        if (open.Length > 0)
        {
            foreach (var (i, denied) in open.Zip(await locks.StepAllAsync(StepKind.Deny, transaction, [.. open.Select(i => asked[i])])))
                votes[i] = denied;
        }

        return Array.TrueForAll(votes, vote => vote?.Kind == VoteKind.Voted) ? OutcomeKind.Done : await AbortAsync(transaction, asked, votes);
    }

    /// <summary>
    /// That it never was applied is sure where a register that it writes says so, or still held its lock: one that was only read looks the same after a
    /// commit by somebody else.
    /// </summary>
    private async Task<OutcomeKind> AbortAsync(TransactionLock transaction, Participant[] asked, Vote?[] votes)
    {
        var without = asked.Where((_, i) => votes[i]?.Kind is VoteKind.Never or VoteKind.Forgotten).ToArray();
        if (without.Length == 0)
            return OutcomeKind.Unknown;
        var held = transaction.Participants.Except(without).ToArray();
        var settled = await locks.StepAllAsync(StepKind.Abort, transaction, held);
        return asked.Zip(votes).Any(one => one is { First.IsWritten: true, Second.Kind: VoteKind.Never })
            || held.Zip(settled).Any(one => one is { First.IsWritten: true, Second.Kind: VoteKind.Settled })
            ? OutcomeKind.Failed
            : OutcomeKind.Unknown;
    }
}
