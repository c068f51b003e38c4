using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// Determines reachability from this node's own failure detector. A member that others cannot reach may still be reachable from here.
/// </summary>
internal sealed class ReachableNodes(Akka.Cluster.Cluster cluster, NodeDirectory directory)
{
    /// <summary>Returns the reachable nodes, including this one, by replica ID.</summary>
    public Dictionary<ReplicaId, NodeDescription> ByDisk() => ReplicaNodes.ByDisk(directory.Nodes)
        .Where(node => IsReachable(Address.Parse(node.Value.Address)))
        .ToDictionary(node => node.Key, node => node.Value);

    /// <summary>Returns the replica IDs of unreachable members, excluding those that have left or were removed.</summary>
    public IReadOnlyCollection<ReplicaId> Silent() =>
        [.. ReplicaNodes.ByDisk(directory.Nodes).Where(node => !IsReachable(Address.Parse(node.Value.Address))).Select(node => node.Key)];

    /// <summary>Whether a member answers.</summary>
    public bool IsReachable(Address address)
    {
        var state = cluster.State;
        if (!state.Members.Any(member => member.Address.Equals(address)))
            return false;
        // In a large cluster, a node monitors only some members. Use the gossip for the rest.
        return cluster.FailureDetector.IsMonitoring(address)
            ? cluster.FailureDetector.IsAvailable(address)
            : !state.Unreachable.Any(member => member.Address.Equals(address));
    }
}
