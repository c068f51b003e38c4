using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Has registers apply transactions for which all have voted; once all have, none needs to know it any more.</summary>
/// <param name="registers">The registers.</param>
/// <param name="spent">What is left of transactions that are over.</param>
internal sealed class Settlements(ConsensusClient registers, SpentMarks spent)
{
    private static readonly TimeSpan Together = TimeSpan.FromMilliseconds(50);
    private readonly Lock _lock = new();

    /// <summary>Null where nothing was settled lately.</summary>
    private List<TransactionLock>? _gathered;

    /// <summary>What a register answered to a step; null where no quorum said how it ended.</summary>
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
    /// Settles a transaction that nobody is known to wait for: now where it is the first for a while, else with those that follow it closely. So they share frames and
    /// syncs, and the next one's votes do not wait behind them. Whoever meets it meanwhile settles it.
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
