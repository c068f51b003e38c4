using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>
/// Which walks the replicator takes. They are as much rarer as there are more keys, and none piles up behind its like: they would come faster than they
/// end, and no change would be answered any more.
/// </summary>
internal sealed class WalkPace
{
    /// <summary>Ticks in which a delta has gone to all of a hundred peers, and is forgotten.</summary>
    private const int TicksOfDelta = 15;

    /// <summary>Two peers' rounds.</summary>
    private const int MostStatuses = 20;

    private readonly Lock _gate = new();
    private readonly int[] _waiting = new int[3];
    private readonly long[] _leftOut = new long[3];
    private int _owed;

    /// <summary>A key is changed at this node.</summary>
    public void Updated()
    {
        lock (_gate)
            _owed = TicksOfDelta;
    }

    /// <summary>Whether a walk is to wait for its turn, among so many keys; else it is left out.</summary>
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

    /// <summary>Its turn has come; one that the replicator has put back comes twice.</summary>
    public void Taken(Walk walk)
    {
        lock (_gate)
            _waiting[(int)walk] = Math.Max(0, _waiting[(int)walk] - 1);
    }
}
