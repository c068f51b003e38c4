using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Membership;

namespace ActorDist.Core.Lifecycle;

/// <summary>What the node knows when an input arrives.</summary>
/// <param name="Now">Milliseconds on a monotonic clock.</param>
/// <param name="Standing">The node's durable state. It has no replica set until the replica has loaded that.</param>
/// <param name="Status">Its own member status.</param>
/// <param name="Members">The members in its gossip, including itself.</param>
internal sealed record NodeView(long Now, Standing Standing, AkkaStatus Status, IReadOnlyList<SeenMember> Members)
{
    /// <summary>The other nodes that have announced their disks. Some may be in another Akka cluster.</summary>
    public IReadOnlyDictionary<ReplicaId, NodeAddress> Announced { get; init; } = new Dictionary<ReplicaId, NodeAddress>();

    public IReadOnlyList<NodeAddress> SavedPeers { get; init; } = [];

    /// <summary>The saved addresses of the other members that do not run ActorDist.</summary>
    public IReadOnlyList<NodeAddress> PlainMembers { get; init; } = [];

    /// <summary>Whether the staying members that it hears include a majority of the replicas.</summary>
    public bool HearsMajority { get; init; }

    public SeenMember? MemberAt(NodeAddress address) => Members.FirstOrDefault(member => member.Address == address);
}

/// <summary>A node's Akka address. Messages show only its host and port.</summary>
internal readonly record struct NodeAddress(string Text)
{
    public override string ToString() => Text[(Text.IndexOf('@', StringComparison.Ordinal) + 1)..];
}

/// <summary>Akka's member statuses. Joining includes WeaklyUp, Leaving includes Exiting, and a node in no cluster is Removed.</summary>
internal enum AkkaStatus { Removed, Joining, Up, Leaving, Down }

/// <summary>A member in this node's gossip, which it may have seen. It is heard unless the local failure detector suspects it.</summary>
internal sealed record SeenMember(MemberKey Key, AkkaStatus Status, bool IsHeard = true, bool RunsActorDist = true, bool HasSeen = false)
{
    public NodeAddress Address => new(Key.Address);

    /// <summary>A Joining member counts, because after a full restart only such members may be left.</summary>
    public bool IsStaying => Status is AkkaStatus.Joining or AkkaStatus.Up;
}
