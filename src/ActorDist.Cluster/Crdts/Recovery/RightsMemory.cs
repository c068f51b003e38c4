using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Counters;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>
/// What the incarnations of one process have done to bounded counters. After a crash, a node must ask its peers whether it has spent rights
/// that its disk does not show. After a return, this class knows. Thread-safe.
/// </summary>
internal sealed class RightsMemory
{
    /// <summary>The rights of older incarnations are reclaimed from the replicas.</summary>
    private const int MaxIncarnations = 256;

    private readonly Lock _lock = new();
    private readonly List<Incarnation> _incarnations = [];
    private ReplicaId _disk;

    /// <summary>Whether an earlier incarnation is known.</summary>
    public bool HasReturned
    {
        get
        {
            lock (_lock)
                return _incarnations.Count > 1;
        }
    }

    /// <summary>Ends the previous incarnation, and starts the next.</summary>
    public void Begin(Origin self, ReplicaId disk)
    {
        lock (_lock)
        {
            // Changes that were saved on another disk, or at another address, say nothing about this one.
            if (disk != _disk || _incarnations.Exists(earlier => earlier.Origin.Replica != self.Replica))
                _incarnations.Clear();
            _disk = disk;
            _incarnations.Add(new Incarnation(self));
            if (_incarnations.Count > MaxIncarnations)
                _incarnations.RemoveAt(0);
        }
    }

    /// <summary>Notes a changed state. Call it before the state can reach a peer.</summary>
    /// <exception cref="InvalidOperationException">The incarnation has ended, and must not make the change.</exception>
    public void Changed(Origin self, string key, BoundedCounter state)
    {
        lock (_lock)
        {
            if (_incarnations[^1].Origin != self)
                throw new InvalidOperationException("The node is restarting, and did not change the counter.");
            _incarnations[^1].Unsaved[key] = state;
        }
    }

    /// <summary>Notes that a state has reached this node's disk.</summary>
    public void Saved(string key, BoundedCounter state)
    {
        lock (_lock)
        {
            foreach (var incarnation in _incarnations.Where(each => ReferenceEquals(each.Unsaved.GetValueOrDefault(key), state)))
                incarnation.Unsaved.Remove(key);
        }
    }

    /// <summary>The ended incarnations whose rights the state shows in full. There are none if it lacks one of their changes.</summary>
    public IReadOnlyList<Origin> Predecessors(string key, BoundedCounter state)
    {
        lock (_lock)
        {
            var ended = _incarnations[..^1];
            if (ended.Exists(incarnation => incarnation.Unsaved.TryGetValue(key, out var unsaved) && !Includes(state, unsaved)))
                return [];
            return ended.ConvertAll(incarnation => incarnation.Origin);
        }
    }

    /// <summary>Notes that the rights of the ended incarnations were claimed with the help of all replicas.</summary>
    public void Settled(string key)
    {
        lock (_lock)
        {
            foreach (var incarnation in _incarnations[..^1])
                incarnation.Unsaved.Remove(key);
        }
    }

    private static bool Includes(BoundedCounter state, BoundedCounter other) =>
        CrdtEncoding.Encode(state.Merge(other)).AsSpan().SequenceEqual(CrdtEncoding.Encode(state));

    private sealed record Incarnation(Origin Origin)
    {
        /// <summary>The latest state that it made of each counter, until that is known to be on disk.</summary>
        public Dictionary<string, BoundedCounter> Unsaved { get; } = new(StringComparer.Ordinal);
    }
}
