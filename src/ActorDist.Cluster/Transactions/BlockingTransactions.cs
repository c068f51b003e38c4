using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Tracks how long each lock holder has blocked this node's operations. Only one of its waiters is told to intervene. Thread-safe.
/// </summary>
internal sealed class BlockingTransactions
{
    /// <summary>The table is cleared at this size. Most entries are finished by then, and the rest are added again.</summary>
    private const int Most = 4096;

    /// <summary>The usual time for a committed transaction to release its locks, in milliseconds.</summary>
    private const long Usual = 2;

    private readonly Lock _lock = new();
    private readonly Dictionary<OpId, (long Since, bool IsLingering)> _met = [];

    /// <summary>Records that a transaction is blocking an operation.</summary>
    /// <param name="holder">The transaction.</param>
    /// <param name="now">The monotonic time in milliseconds.</param>
    /// <param name="patience">The milliseconds after which it is overdue. Its timer then restarts.</param>
    public BlockerAction Meet(OpId holder, long now, long patience)
    {
        lock (_lock)
        {
            if (_met.Count >= Most)
                _met.Clear();
            var (since, isLingering) = _met.GetValueOrDefault(holder, (now, false));
            var meeting = now - since >= patience ? BlockerAction.Overdue : now - since >= Usual && !isLingering ? BlockerAction.Lingering : BlockerAction.NothingNew;
            _met[holder] = (meeting == BlockerAction.Overdue ? now : since, isLingering || meeting != BlockerAction.NothingNew);
            return meeting;
        }
    }
}

/// <summary>The action to take about a blocking transaction.</summary>
internal enum BlockerAction
{
    /// <summary>Keep waiting.</summary>
    NothingNew,

    /// <summary>The lock has lasted longer than usual. Check whether the transaction has committed.</summary>
    Lingering,

    /// <summary>The coordinator may have crashed. Resolve the transaction.</summary>
    Overdue,
}
