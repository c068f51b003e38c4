using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Detects records that hold only a promise, which a rejected write to a missing register leaves behind. Every new register is briefly in
/// that state, and must not trigger a disk scan. Use it only within engine turns.
/// </summary>
internal sealed class BarePromises
{
    private const int MaxTracked = 16_384;
    private HashSet<RegisterKey> _recent = [];
    private HashSet<RegisterKey> _older = [];
    private long _findings;

    public void Saved(RegisterKey key, RegisterRecord? record)
    {
        if (record is { State.IsEmpty: true })
        {
            if (_recent.Add(key) && _recent.Count >= MaxTracked)
                Check();
        }
        else if (_recent.Count + _older.Count > 0)
        {
            _recent.Remove(key);
            _older.Remove(key);
        }
    }

    /// <summary>Returns the running count of promises that had no write for a full interval between two calls.</summary>
    public long Check()
    {
        _findings += _older.Count;
        _older.Clear();
        (_recent, _older) = (_older, _recent);
        return _findings;
    }
}
