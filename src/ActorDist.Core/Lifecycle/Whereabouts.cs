using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;

namespace ActorDist.Core.Lifecycle;

/// <summary>The report that a node sends to peers outside its Akka cluster.</summary>
/// <param name="Standing">Its durable state.</param>
/// <param name="IsMember">Whether it is in an Akka cluster.</param>
/// <param name="HasMajority">Whether a majority of the replicas is in that cluster, or is waiting with this node.</param>
/// <param name="Follows">The node that it supports for forming a new Akka cluster, or null.</param>
internal sealed record Whereabouts(Standing Standing, bool IsMember, bool HasMajority, ReplicaId? Follows)
{
    /// <summary>False if this is an answer, which shows that the link works in both directions.</summary>
    public bool WantsAnswer { get; init; }

    /// <summary>The lowest disk in that cluster. Of two clusters without a majority, the one with the lower disk continues.</summary>
    public ReplicaId? LowestDisk { get; init; }

    /// <summary>The members that a node must reach before it joins through the sender.</summary>
    public IReadOnlyList<NodeAddress> MustReach { get; init; } = [];
}
