using ActorDist.Core.Consensus;

namespace ActorDist.Core.Crdts.Recovery;

/// <summary>
/// Decides whether a returning node may merge its CRDTs with the cluster's. Updates from an ended incarnation are eventually reassigned to
/// another origin, and a pruning marker corrects older states during merges. Markers expire, after which an old state would be counted
/// twice. Age is measured in cluster uptime, because markers do not expire while all nodes are down.
/// </summary>
/// <param name="used">The cluster uptime when this node left, in milliseconds.</param>
/// <param name="marksLast">The guaranteed lifetime of a pruning marker, in milliseconds.</param>
internal sealed class ObjectReturn(long used, long marksLast)
{
    private readonly Dictionary<ReplicaId, long> _heard = [];

    /// <summary>The highest cluster uptime reported by any node.</summary>
    public long Used => _heard.Values.Append(used).Max();

    /// <summary>
    /// Whether pruning markers may have expired during this node's absence, so that it must replace its CRDTs with the cluster's.
    /// </summary>
    public bool IsBehind => Used - used >= marksLast;

    /// <summary>Records the cluster uptime that another node reports.</summary>
    public void Hear(ReplicaId disk, long itsUsed) => _heard[disk] = itsUsed;

    /// <summary>
    /// Whether a majority of the replicas has reported. It overlaps the last running majority, so it knows the latest uptime.
    /// </summary>
    /// <param name="self">This node's disk.</param>
    /// <param name="configuration">The replicas.</param>
    public bool HasHeardEnough(ReplicaId self, Configuration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        return configuration.IsMajority(
            _heard.Keys.Append(self).Select(configuration.IndexOf).Where(index => index >= 0).Aggregate(0u, (votes, index) => votes | 1u << index));
    }
}
