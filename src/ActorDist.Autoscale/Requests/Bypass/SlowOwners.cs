using System.Collections.Concurrent;
using ActorDist.Cluster.Membership.Latency;

namespace ActorDist.Autoscale.Requests.Bypass;

/// <summary>Knows the shards whose owner is one of the <see cref="SlowNodes"/>. It learns the owners from replies. Thread-safe.</summary>
internal sealed class SlowOwners(SlowNodes slowNodes, int shards)
{
    private readonly ScalingRequestExtractor _extractor = new(shards);
    private readonly ConcurrentDictionary<string, string> _owners = new(StringComparer.Ordinal);

    public void Learn(string requestId, string owner) => _owners[ShardOf(requestId)] = owner;

    /// <summary>
    /// While a replica is slow, an unknown owner counts as slow, because finding out could cost the request over a second. False on a node
    /// that is slow itself, because it would be no faster.
    /// </summary>
    public bool MayBeSlow(string requestId)
    {
        var slow = slowNodes.Current;
        if (slow.Names.IsEmpty || slow.IncludesSelf)
            return false;

        return !_owners.TryGetValue(ShardOf(requestId), out var owner) || slow.Names.Contains(owner);
    }

    private string ShardOf(string requestId) => _extractor.ShardId(requestId, messageHint: null);
}
