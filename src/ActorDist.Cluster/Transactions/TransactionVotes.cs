using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Runs the voting phase of a transaction.</summary>
internal sealed class TransactionVotes(TransactionLocks locks, Settlements settlements)
{
    private int _votingTransactions;

    /// <summary>Collects the votes. Done means committed, and Failed means that this attempt can never commit.</summary>
    /// <param name="participants">The registers that must vote, in a fixed order.</param>
    /// <param name="writes">The planned writes.</param>
    /// <param name="localLocks">If the registers are in demand, these are held until the writes are applied.</param>
    /// <param name="count">The number of client transactions in the group.</param>
    public async Task<OutcomeKind> CommitAsync(
        IReadOnlyList<Participant> participants, IReadOnlyDictionary<string, PlannedWrite> writes, LocalLocks localLocks, int count = 1)
    {
        var transaction = TransactionLocks.Create(participants, count);
        var ranAlone = Interlocked.Increment(ref _votingTransactions) == 1;
        try
        {
            var outcome = await VoteAsync(transaction, writes, localLocks.IsContended);
            if (outcome != OutcomeKind.Done)
                return outcome;
        }
        finally
        {
            ranAlone &= Interlocked.Decrement(ref _votingTransactions) == 0;
        }

        // Reply now and settle in the background. Delay the settlement for batching only if the transaction ran alone and has no read
        // locks. Concurrent transactions already share fsyncs, and a delayed read lock would block its waiters.
        if (ranAlone && !localLocks.IsInDemand && participants.All(participant => participant.IsWritten))
            settlements.SettleSoon(transaction);
        else
            localLocks.ReleaseAfter = settlements.SettleAsync(transaction);
        return OutcomeKind.Done;
    }

    private async Task<OutcomeKind> VoteAsync(
        TransactionLock transaction, IReadOnlyDictionary<string, PlannedWrite> writes, bool isContended)
    {
        // Locking in parallel takes one round, but competing transactions would each get only some locks. Under contention, lock the first
        // register alone. The loser has asked no other register, so it cannot commit and has nothing to undo.
        var participants = transaction.Participants;
        var alreadyLocked = 0;
        if (isContended && participants.Count > 1)
        {
            var firstVotes = await locks.SendStepAsync(StepKind.Lock, transaction, [participants[0]], writes);
            if (firstVotes[0]?.Kind != VoteKind.Voted)
                return OutcomeKind.Failed;
            alreadyLocked = 1;
        }

        var asked = participants.Skip(alreadyLocked).ToArray();
        var votes = await locks.SendStepAsync(StepKind.Lock, transaction, asked, writes);

        // A register that has neither voted nor permanently refused could still accept a delayed request. A Deny step makes its vote final.
        int[] undecided = [.. Enumerable.Range(0, asked.Length).Where(i => votes[i]?.Kind is not (VoteKind.Voted or VoteKind.Never))];
        if (undecided.Length > 0)
        {
            var finalVotes = await locks.SendStepAsync(StepKind.Deny, transaction, [.. undecided.Select(i => asked[i])]);
            foreach (var (i, vote) in undecided.Zip(finalVotes))
                votes[i] = vote;
        }

        if (Array.TrueForAll(votes, vote => vote?.Kind == VoteKind.Voted))
            return OutcomeKind.Done;
        return await AbortAsync(transaction, asked, votes);
    }

    /// <summary>Releases the locks of a transaction that a register has refused.</summary>
    private async Task<OutcomeKind> AbortAsync(TransactionLock transaction, Participant[] asked, Vote?[] votes)
    {
        // Without a refusal, the silent registers may all have voted. The transaction is then committed, and its locks must stay.
        var refusing = asked.Where((_, i) => votes[i]?.Kind is VoteKind.Never or VoteKind.Forgotten).ToArray();
        if (refusing.Length == 0)
            return OutcomeKind.Unknown;

        var others = transaction.Participants.Except(refusing).ToArray();
        var replies = await locks.SendStepAsync(StepKind.Abort, transaction, others);

        // Another node may have committed the transaction long ago, and a register that was only read looks the same afterwards. So the
        // failure is certain only if a written register has never voted, or still held its lock.
        var isCertain = AnyWrittenReplied(VoteKind.Never, asked, votes) || AnyWrittenReplied(VoteKind.Settled, others, replies);
        return isCertain ? OutcomeKind.Failed : OutcomeKind.Unknown;
    }

    private static bool AnyWrittenReplied(VoteKind kind, Participant[] participants, Vote?[] votes) =>
        participants.Where((participant, i) => participant.IsWritten && votes[i]?.Kind == kind).Any();
}
