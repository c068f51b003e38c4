using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Settles committed transactions: tells each register to apply its write and unlock. Once all have, the commit markers can be removed.
/// </summary>
internal sealed class Settlements(ConsensusClient registers, CommitMarkerCleanup spent)
{
    private static readonly TimeSpan Together = TimeSpan.FromMilliseconds(50);
    private readonly Lock _lock = new();

    /// <summary>The transactions waiting for the next batch, or null if no batching window is open.</summary>
    private List<TransactionLock>? _gathered;

    /// <summary>Decodes a register's reply to a step. Returns null if no quorum confirmed it.</summary>
    public static Vote? VoteIn(ConsensusAnswer answer) => answer.Outcome.Kind == OutcomeKind.Done ? Vote.Decode(answer.Outcome.Reply) : null;

    /// <summary>Settles transactions now.</summary>
    /// <returns>The answers of all their registers, in order.</returns>
    public async Task<Vote?[]> SettleAsync(params IReadOnlyList<TransactionLock> transactions)
    {
        var answers = await registers.ExecuteAllAsync([..
            from transaction in transactions
            from participant in transaction.Participants
            select (new RegisterKey(participant.Key), (ReadOnlyMemory<byte>)new TransactionStep(StepKind.Commit, transaction, participant.Stamp).Encode())]);
        Vote?[] settled = [.. answers.Select(VoteIn)];
        var first = 0;
        foreach (var transaction in transactions)
        {
            if (Array.IndexOf(settled, null, first, transaction.Participants.Count) < 0)
                spent.Add(transaction);
            first += transaction.Participants.Count;
        }

        return settled;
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
            if (_gathered is not null)
            {
                _gathered.Add(transaction);
                return;
            }

            _gathered = [];
        }

        _ = GatherAsync([transaction]);
    }

    private async Task GatherAsync(List<TransactionLock> due)
    {
        while (due.Count > 0)
        {
            _ = SettleAsync(due);
            await Task.Delay(Together);
            lock (_lock)
                (due, _gathered) = (_gathered!, _gathered!.Count == 0 ? null : []);
        }
    }
}
