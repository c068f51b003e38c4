using ActorDist.Core.Membership;

namespace ActorDist.Core.Lifecycle;

/// <summary>Something that a node's timer, its peers, Akka or one of its checks tells <see cref="NodeLifecycle"/>.</summary>
internal abstract record LifecycleInput
{
    public sealed record Tick : LifecycleInput;

    public sealed record Reported(MemberKey From, Whereabouts Report) : LifecycleInput;

    /// <summary>The reply to <see cref="LifecycleOutput.Identify"/>.</summary>
    public sealed record Identified(NodeAddress Peer, bool RunsActorDist) : LifecycleInput;

    /// <summary>The listed nodes that answered, and the number that did not.</summary>
    public sealed record Discovered(IReadOnlyList<NodeAddress> Nodes, int Silent) : LifecycleInput;

    public sealed record DiscoveryFailed(string Error) : LifecycleInput;

    public sealed record ConnectionFailed(NodeAddress Peer, string Error) : LifecycleInput;

    /// <summary>A running peer has quarantined this node, or with <c>IsOwn</c>, this node has quarantined it.</summary>
    public sealed record Quarantined(NodeAddress Peer, bool IsOwn) : LifecycleInput;

    public sealed record MemberChanged(SeenMember Member) : LifecycleInput;

    /// <summary>A link between two members is broken.</summary>
    public sealed record LinkBroken : LifecycleInput;

    /// <summary>The node has been on the losing side of a partition for long enough.</summary>
    public sealed record LostMajority(string Reason) : LifecycleInput;

    public sealed record DiskStalled(string Reason) : LifecycleInput;

    /// <summary>A store must load its data again.</summary>
    public sealed record StoreOutdated(string Reason) : LifecycleInput;

    public sealed record SettingsRefused(string Reason) : LifecycleInput;

    /// <summary>A member downs this node although it reaches it: on an operator's command, or because the node is too old.</summary>
    public sealed record Dismissed : LifecycleInput;

    /// <summary>Akka's coordinated shutdown has begun. Akka calls it a downing whenever the cluster daemon has stopped.</summary>
    public sealed record ShutdownBegan(bool IsDowning) : LifecycleInput;
}
