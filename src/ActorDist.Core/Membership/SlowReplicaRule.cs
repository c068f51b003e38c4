using System.Collections.Immutable;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Membership;

/// <summary>
/// Finds the replicas that are several times slower than a majority. A replica's latency is the round trip to it plus its fsync time.
/// All times are milliseconds on this node's monotonic clock.
/// </summary>
/// <remarks>
/// The yardstick is the slowest member of the fastest majority, so a majority is never slow, however loaded or far apart its members are.
/// The result only chooses among nodes that could all do the work. No guarantee depends on it.
/// </remarks>
internal sealed class SlowReplicaRule(ReplicaId self)
{
    /// <summary>This many samples in a row must be slow, so a garbage collection or one long fsync changes nothing.</summary>
    public const int Samples = 4;

    /// <summary>Below this latency, moving work costs more than it saves.</summary>
    public const long LeastSlowLatency = 30;

    /// <summary>A peer's samples count for this long after its last answer. Silent peers are left to the failure detector.</summary>
    public const long SampleLifetime = 5_000;

    private const int SlowFactor = 4;

    private readonly Dictionary<ReplicaId, Peer> _peers = [];

    /// <summary>The slow replicas, which may include this one. The set is replaced only if it changes.</summary>
    public ImmutableHashSet<ReplicaId> Slow { get; private set; } = [];

    /// <summary>Records a peer's answer.</summary>
    /// <param name="peer">The replica that answered.</param>
    /// <param name="latency">The round trip plus its fsync time.</param>
    /// <param name="findsSelfSlow">Whether it counts this node as slow.</param>
    /// <param name="now">The time.</param>
    public void Answered(ReplicaId peer, long latency, bool findsSelfSlow, long now)
    {
        var earlier = _peers.GetValueOrDefault(peer)?.Latencies ?? [];
        _peers[peer] = new Peer([.. earlier.TakeLast(Samples - 1), latency], findsSelfSlow, now);
    }

    /// <summary>Brings <see cref="Slow"/> up to date.</summary>
    public void Compare(Configuration replicas, long now)
    {
        foreach (var (id, peer) in _peers)
        {
            if (now - peer.AnsweredAt > SampleLifetime || replicas.IndexOf(id) < 0)
                _peers.Remove(id);
        }

        HashSet<ReplicaId> slow = [];
        if (MajorityLatency(replicas) is { } usual)
            slow.UnionWith(_peers.Keys.Where(id => IsSlow(id, usual)));

        // From behind a slow link, every peer looks equally slow. Only the others can tell which side it is.
        var witnesses = _peers.Keys.Where(id => _peers[id].FindsSelfSlow);
        if (replicas.IsMajority(VotesOf(witnesses, replicas)))
            slow.Add(self);

        if (!Slow.SetEquals(slow))
            Slow = [.. slow];
    }

    private static uint VotesOf(IEnumerable<ReplicaId> voters, Configuration replicas) =>
        voters.Aggregate(0u, (votes, voter) => votes | replicas.BitOf(voter));

    /// <summary>Null if too few replicas answer.</summary>
    private long? MajorityLatency(Configuration replicas)
    {
        List<ReplicaId> fastest = [self];
        foreach (var (id, peer) in _peers.OrderBy(each => each.Value.Median))
        {
            fastest.Add(id);
            if (replicas.IsMajority(VotesOf(fastest, replicas)))
                return peer.Median;
        }

        return null;
    }

    private bool IsSlow(ReplicaId id, long usual)
    {
        var limit = Math.Max(LeastSlowLatency, SlowFactor * usual);

        // A replica near the limit would otherwise gain and lose its work all the time.
        if (Slow.Contains(id))
            limit /= 2;

        var latencies = _peers[id].Latencies;
        return latencies.Length == Samples && latencies.Min() > limit;
    }

    private sealed record Peer(long[] Latencies, bool FindsSelfSlow, long AnsweredAt)
    {
        public long Median => Latencies.Order().ElementAt(Latencies.Length / 2);
    }
}
