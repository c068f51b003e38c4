using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Runs the voting phase of a transaction.</summary>
internal sealed class TransactionVotes(TransactionLocks locks, Settlements settlements)
{
    private int _voting;

    /// <summary>Collects the votes. Done means committed, and Failed means that this attempt can never commit.</summary>
    /// <param name="participants">The registers that must vote, in a fixed order.</param>
    /// <param name="writes">The planned writes.</param>
    /// <param name="turn">The local locks. If the registers are in demand, these are held until the writes are applied.</param>
    /// <param name="count">The number of client transactions in the group.</param>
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

        // Reply now and settle in the background. Delay the settlement for batching only if the transaction ran alone and has no read
        // locks. Concurrent transactions already share fsyncs, and a delayed read lock would block its waiters.
        if (isAlone && !turn.IsInDemand && participants.All(participant => participant.IsWritten))
            settlements.SettleSoon(transaction);
        else
            turn.Until = settlements.SettleAsync(transaction);
        return OutcomeKind.Done;
    }

    private async Task<OutcomeKind> VoteAsync(TransactionLock transaction, IReadOnlyDictionary<string, PlannedWrite> writes, bool isContended)
    {
        var participants = transaction.Participants;

        // Locking in parallel takes one round, but competing transactions would each get only some locks. Under contention, lock the first
        // register alone. The loser has asked no other register, so it cannot commit and has nothing to undo.
        var first = isContended && participants.Count > 1 ? 1 : 0;
        if (first > 0 && await locks.StepAllAsync(StepKind.Lock, transaction, [participants[0]], writes) is not [{ Kind: VoteKind.Voted }])
            return OutcomeKind.Failed;
        var asked = participants.Skip(first).ToArray();
        var votes = await locks.StepAllAsync(StepKind.Lock, transaction, asked, writes);

        // A register that has neither voted nor permanently refused could still accept a delayed request. A Deny step makes its vote final.
        int[] open = [.. Enumerable.Range(0, asked.Length).Where(i => votes[i]?.Kind is not (VoteKind.Voted or VoteKind.Never))];
        if (open.Length > 0)
        {
            foreach (var (i, denied) in open.Zip(await locks.StepAllAsync(StepKind.Deny, transaction, [.. open.Select(i => asked[i])])))
                votes[i] = denied;
        }

        return Array.TrueForAll(votes, vote => vote?.Kind == VoteKind.Voted) ? OutcomeKind.Done : await AbortAsync(transaction, asked, votes);
    }

    /// <summary>
    /// Aborts the transaction. Failure is certain only if a written register permanently refused it or still held its lock. A register that
    /// was only read looks the same after another node has committed the transaction.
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
