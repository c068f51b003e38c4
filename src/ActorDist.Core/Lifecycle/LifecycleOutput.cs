using ActorDist.Core.Consensus;

namespace ActorDist.Core.Lifecycle;

/// <summary>Something that <see cref="NodeLifecycle"/> tells its actor to do.</summary>
internal abstract record LifecycleOutput
{
    public sealed record Send(NodeAddress To, Whereabouts Report) : LifecycleOutput;

    /// <summary>Asks whether a peer runs ActorDist. One that does not could not deserialize a report.</summary>
    public sealed record Identify(NodeAddress Peer) : LifecycleOutput;

    public sealed record Discover : LifecycleOutput;

    /// <summary>Joins through the first address that is in a cluster. If this node is first and none is, it forms one.</summary>
    public sealed record Join(IReadOnlyList<NodeAddress> Through) : LifecycleOutput;

    public sealed record RepeatJoin(NodeAddress Member) : LifecycleOutput;

    /// <summary>Stops a join, which Akka would repeat for ever.</summary>
    public sealed record AbandonJoin : LifecycleOutput;

    public sealed record Leave : LifecycleOutput;

    /// <summary>Stops the shards without a hand-off. With <c>AtOnce</c>, the node does not wait until others have seen that.</summary>
    public sealed record DownSelf(bool AtOnce) : LifecycleOutput;

    /// <summary>Replaces the actor system within the process.</summary>
    public sealed record Restart(string Reason) : LifecycleOutput;

    public sealed record Exit(string Reason) : LifecycleOutput;

    /// <summary>Adds addresses to the saved ones, and drops the disks outside <c>Keep</c> unless that is null.</summary>
    public sealed record SavePeers(IReadOnlyDictionary<ReplicaId, NodeAddress> Addresses, IReadOnlySet<ReplicaId>? Keep) : LifecycleOutput;
}
