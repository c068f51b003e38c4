using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Tracks how long each lock holder has blocked this node's operations. Only one of its waiters is told to intervene. Thread-safe.
/// </summary>
internal sealed class BlockingTransactions
{
    /// <summary>The table is cleared at this size. Most entries are finished by then, and the rest are added again.</summary>
    private const int MaxEntries = 4096;

    /// <summary>The usual time for a committed transaction to release its locks, in milliseconds.</summary>
    private const long UsualLockMs = 2;

    private readonly Lock _lock = new();
    private readonly Dictionary<OpId, (long Since, bool WasChecked)> _blockers = [];

    /// <summary>Records that a transaction is blocking an operation.</summary>
    /// <param name="holder">The transaction.</param>
    /// <param name="now">The monotonic time in milliseconds.</param>
    /// <param name="timeout">The milliseconds after which it is overdue. Its timer then restarts.</param>
    public BlockerAction Observe(OpId holder, long now, long timeout)
    {
        lock (_lock)
        {
            if (_blockers.Count >= MaxEntries)
                _blockers.Clear();
            var (since, wasChecked) = _blockers.GetValueOrDefault(holder, (now, false));
            if (now - since >= timeout)
            {
                _blockers[holder] = (Since: now, WasChecked: true);
                return BlockerAction.Overdue;
            }

            var isLingering = now - since >= UsualLockMs;
            _blockers[holder] = (since, wasChecked || isLingering);
            return isLingering && !wasChecked ? BlockerAction.Lingering : BlockerAction.Wait;
        }
    }
}

/// <summary>The action to take about a blocking transaction.</summary>
internal enum BlockerAction
{
    /// <summary>Keep waiting.</summary>
    Wait,

    /// <summary>The lock has lasted longer than usual. Check whether the transaction has committed.</summary>
    Lingering,

    /// <summary>The coordinator may have crashed. Resolve the transaction.</summary>
    Overdue,
}
