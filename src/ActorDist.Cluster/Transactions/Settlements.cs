using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Settles committed transactions: tells each register to apply its write and unlock. Once all have, the commit markers can be removed.
/// </summary>
internal sealed class Settlements(ConsensusClient registers, CommitMarkerCleanup markers)
{
    private static readonly TimeSpan BatchWindow = TimeSpan.FromMilliseconds(50);
    private readonly Lock _lock = new();

    /// <summary>The transactions waiting for the next batch, or null if no batching window is open.</summary>
    private List<TransactionLock>? _nextBatch;

    /// <summary>Decodes a register's reply to a step. Returns null if no quorum confirmed it.</summary>
    public static Vote? VoteIn(ConsensusAnswer answer) =>
        answer.Outcome.Kind == OutcomeKind.Done ? Vote.Decode(answer.Outcome.Reply) : null;

    /// <summary>Settles transactions now.</summary>
    /// <returns>The answers of all their registers, in order.</returns>
    public async Task<Vote?[]> SettleAsync(params IReadOnlyList<TransactionLock> transactions)
    {
        var answers = await registers.ExecuteAllAsync([..
            from transaction in transactions
            from participant in transaction.Participants
            select CommitCommand(transaction, participant)]);
        Vote?[] replies = [.. answers.Select(VoteIn)];
        var first = 0;
        foreach (var transaction in transactions)
        {
            // If one register may still hold its lock, the others must keep their markers, or that lock would be aborted.
            var haveAllReplied = Array.IndexOf(replies, null, first, transaction.Participants.Count) < 0;
            if (haveAllReplied)
                markers.Add(transaction);
            first += transaction.Participants.Count;
        }

        return replies;
    }

    /// <summary>
    /// Settles a transaction that has no known waiters. The first after an idle period is settled at once, and later ones in batches.
    /// Batches share frames and fsyncs, and do not delay the next transaction's votes. An operation that finds the lock meanwhile settles
    /// it itself.
    /// </summary>
    public void SettleSoon(TransactionLock transaction)
    {
        lock (_lock)
        {
            if (_nextBatch is not null)
            {
                _nextBatch.Add(transaction);
                return;
            }

            _nextBatch = [];
        }

        _ = SettleBatchesAsync([transaction]);
    }

    private static (RegisterKey Key, ReadOnlyMemory<byte> Body) CommitCommand(TransactionLock transaction, Participant participant) =>
        (new RegisterKey(participant.Key), new TransactionStep(StepKind.Commit, transaction, participant.Stamp).Encode());

    private async Task SettleBatchesAsync(List<TransactionLock> batch)
    {
        while (batch.Count > 0)
        {
            _ = SettleAsync(batch);
            await Task.Delay(BatchWindow);
            lock (_lock)
            {
                batch = _nextBatch!;
                _nextBatch = batch.Count == 0 ? null : [];
            }
        }
    }
}
