using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Replicas;

/// <summary>Maps members to replica IDs.</summary>
internal static class ReplicaNodes
{
    /// <summary>Returns a node's replica ID, or the default value if its disk ID cannot be parsed.</summary>
    public static ReplicaId IdOf(NodeDescription node) =>
        DiskId.TryParse(node.DiskId, out var disk) ? ReplicaId.From(disk.Value) : default;

    /// <summary>
    /// Indexes nodes by replica ID. If a node is listed under both an old and a new address, the latest incarnation wins.
    /// </summary>
    public static Dictionary<ReplicaId, NodeDescription> ByDisk(IEnumerable<NodeDescription> members)
    {
        Dictionary<ReplicaId, NodeDescription> nodes = [];
        foreach (var node in members)
        {
            var id = IdOf(node);
            if (id != default && (!nodes.TryGetValue(id, out var known) || known.Incarnation < node.Incarnation))
                nodes[id] = node;
        }

        return nodes;
    }
}
