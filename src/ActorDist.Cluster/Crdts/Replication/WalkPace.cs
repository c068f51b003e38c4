using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Throttles the replicator's passes over all keys. Their rate falls as the key count grows, and duplicate ticks are dropped. Otherwise
/// ticks would arrive faster than they are processed and starve updates.
/// </summary>
internal sealed class WalkPace
{
    /// <summary>The number of ticks needed to send a delta to 100 peers and then discard it.</summary>
    private const int TicksOfDelta = 15;

    /// <summary>The limit on queued status messages: enough for gossip rounds from two peers.</summary>
    private const int MostStatuses = 20;

    private readonly Lock _gate = new();
    private readonly int[] _waiting = new int[3];
    private readonly long[] _leftOut = new long[3];
    private int _owed;

    /// <summary>Records a local update, whose delta needs ticks to propagate.</summary>
    public void Updated()
    {
        lock (_gate)
            _owed = TicksOfDelta;
    }

    /// <summary>Returns true to enqueue the message, or false to drop it.</summary>
    public bool Admits(Walk walk, int keys)
    {
        lock (_gate)
        {
            var (waiting, worth) = (_waiting[(int)walk], ++_leftOut[(int)walk] * DurableKeys.Few);
            var admits = walk switch
            {
                Walk.Gossip => waiting == 0 && worth >= keys,
                Walk.Deltas => waiting == 0 && 2 * worth >= keys && (_owed > 0 || keys <= DurableKeys.Few),
                _ => waiting < MostStatuses || keys <= DurableKeys.Few,
            };
            if (!admits)
                return false;
            (_waiting[(int)walk], _leftOut[(int)walk]) = (waiting + 1, 0);
            if (walk is Walk.Deltas && _owed > 0)
                _owed--;
            return true;
        }
    }

    /// <summary>Records a dequeued message. A stashed message is dequeued twice, so the count is clamped at 0.</summary>
    public void Taken(Walk walk)
    {
        lock (_gate)
            _waiting[(int)walk] = Math.Max(0, _waiting[(int)walk] - 1);
    }
}
