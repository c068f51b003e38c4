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
    private volatile Membership? _membership;

    /// <summary>Returns the reachable members, including this one, by replica ID.</summary>
    public Dictionary<ReplicaId, NodeDescription> ByDisk() =>
        Known().Where(each => IsReachable(each.Address)).ToDictionary(each => each.Disk, each => each.Node);

    /// <summary>Like <see cref="ByDisk"/>, but adds the nodes that serve without being members. This node may be one of them.</summary>
    public Dictionary<ReplicaId, NodeDescription> Serving()
    {
        var nodes = ByDisk();
        foreach (var contact in directory.Contacts.Where(contact => contact.IsVoting))
        {
            nodes[ReplicaNodes.IdOf(contact.Node)] = contact.Node;
            if (directory.At(cluster.SelfAddress) is { } self)
                nodes[ReplicaNodes.IdOf(self)] = self;
        }

        return nodes;
    }

    /// <summary>
    /// Whether the reachable members include a majority of the replicas. Work that must see all stores requires this, because
    /// DistributedData replicates only between members.
    /// </summary>
    public bool HasJoinedMajority(Configuration replicas)
    {
        var indexes = ByDisk().Keys.Select(replicas.IndexOf).Where(index => index >= 0);
        return replicas.IsMajority(indexes.Aggregate(0u, (votes, index) => votes | 1u << index));
    }

    /// <summary>Why a backup or a replica change cannot start here although the registers may work, or null.</summary>
    public string? WaitingForJoins(Configuration replicas)
    {
        if (cluster.State.Members.IsEmpty)
            return "this node has not joined the cluster yet. Wait until it is ready, or use another node";
        if (directory.Contacts.Count > 0 && !HasJoinedMajority(replicas))
            return "a majority of the replicas has not joined the cluster yet. Wait until they are ready";
        return null;
    }

    /// <summary>Returns the replica IDs of unreachable members, excluding those that have left or were removed.</summary>
    public IReadOnlyCollection<ReplicaId> Silent() => [.. Known().Where(each => !IsReachable(each.Address)).Select(each => each.Disk)];

    /// <summary>Whether a member answers.</summary>
    public bool IsReachable(Address address)
    {
        if (!Gossiped().TryGetValue(address, out var isReachable))
            return false;
        // In a large cluster, a node monitors only some members. Use the gossip for the rest.
        return cluster.FailureDetector.IsMonitoring(address) ? cluster.FailureDetector.IsAvailable(address) : isReachable;
    }

    /// <summary>Whether the gossip has each member as reachable. Several timers ask, so this is computed once per change.</summary>
    private Dictionary<Address, bool> Gossiped()
    {
        var state = cluster.State;
        if (_membership is { } last && ReferenceEquals(last.State, state))
            return last.Reachable;

        Dictionary<Address, bool> reachable = [];
        foreach (var member in state.Members)
            reachable[member.Address] = true;
        foreach (var member in state.Members.Intersect(state.Unreachable))
            reachable[member.Address] = false;
        _membership = new Membership(state, reachable);
        return reachable;
    }

    /// <summary>Parses the disk IDs and addresses once per change of the directory.</summary>
    private KnownNode[] Known()
    {
        var version = directory.Version;
        if (_last is { } last && last.Version == version)
            return last.Nodes;
        KnownNode[] nodes =
            [.. ReplicaNodes.ByDisk(directory.Members)
                .Select(each => new KnownNode(each.Key, each.Value, Address.Parse(each.Value.Address)))];
        _last = new Snapshot(version, nodes);
        return nodes;
    }

    private sealed record KnownNode(ReplicaId Disk, NodeDescription Node, Address Address);

    private sealed record Snapshot(long Version, KnownNode[] Nodes);

    private sealed record Membership(Akka.Cluster.ClusterEvent.CurrentClusterState State, Dictionary<Address, bool> Reachable);
}
