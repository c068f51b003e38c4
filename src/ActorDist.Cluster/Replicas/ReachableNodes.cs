using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Replicas;

/// <summary>
/// Determines reachability from this node's own failure detector. A member that others cannot reach may still be reachable from here.
/// </summary>
internal sealed class ReachableNodes(Akka.Cluster.Cluster cluster, NodeDirectory directory)
{
    private volatile Snapshot? _last;

    /// <summary>Returns the reachable nodes, including this one, by replica ID.</summary>
    public Dictionary<ReplicaId, NodeDescription> ByDisk() =>
        Known().Where(each => IsReachable(each.Address)).ToDictionary(each => each.Disk, each => each.Node);

    /// <summary>Returns the replica IDs of unreachable members, excluding those that have left or were removed.</summary>
    public IReadOnlyCollection<ReplicaId> Silent() => [.. Known().Where(each => !IsReachable(each.Address)).Select(each => each.Disk)];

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

    /// <summary>Parses the disk IDs and addresses once per change of the directory.</summary>
    private KnownNode[] Known()
    {
        var version = directory.Version;
        if (_last is { } last && last.Version == version)
            return last.Nodes;
        KnownNode[] nodes =
            [.. ReplicaNodes.ByDisk(directory.Nodes).Select(each => new KnownNode(each.Key, each.Value, Address.Parse(each.Value.Address)))];
        _last = new Snapshot(version, nodes);
        return nodes;
    }

    private sealed record KnownNode(ReplicaId Disk, NodeDescription Node, Address Address);

    private sealed record Snapshot(long Version, KnownNode[] Nodes);
}
