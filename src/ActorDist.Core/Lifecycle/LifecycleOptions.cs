using ActorDist.Core.Membership;

namespace ActorDist.Core.Lifecycle;

/// <param name="Seeds">The addresses of the seed nodes, in order.</param>
internal sealed record LifecycleOptions(IReadOnlyList<NodeAddress> Seeds)
{
    public MemberKey Self { get; init; }

    public NodeAddress Address => new(Self.Address);

    /// <summary>Whether the node is part of an application. Akka then decides about its first join and its end.</summary>
    public bool IsEmbedded { get; init; }

    /// <summary>Whether the disk belonged to a cluster at the start. Such a node does not join through seeds or discovery.</summary>
    public bool HasData { get; init; }

    /// <summary>The milliseconds before the seeds are tried again, or null if Akka does that.</summary>
    public long? SeedRetry { get; init; }

    /// <summary>The source's name, the nodes that a bootstrap requires, and the milliseconds for which their list must be stable.</summary>
    public (string Source, int Enough, long Settled)? Discovery { get; init; }

    /// <summary>Whether the cluster may have members that do not run ActorDist.</summary>
    public bool AllowsPlainMembers { get; init; }

    /// <summary>Whether a newcomer must reach every member. Another resolver than ours may tolerate a broken link.</summary>
    public bool RequiresAllLinks { get; init; }
}
