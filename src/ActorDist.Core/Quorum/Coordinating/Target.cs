using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>A replica that takes part in a request.</summary>
internal sealed class Target(Member replica, Member? standsFor, uint rings)
{
    public Member Replica { get; } = replica;

    /// <summary>The primary whose place it took; null for a primary.</summary>
    public Member? StandsFor { get; } = standsFor;

    public bool IsPrimary => StandsFor is null;

    /// <summary>The rings in whose quorums it counts, as bits in the order of <see cref="Placement.Rings"/>.</summary>
    public uint Rings { get; set; } = rings;

    public ReplicaAnswerKind Kind { get; set; }

    /// <summary>Get: whether the replica is being asked again because the replies did not satisfy the session.</summary>
    public bool IsAskedAgain { get; set; }

    public bool IsWaiting => Kind == ReplicaAnswerKind.Waiting || IsAskedAgain;

    /// <summary>Get: the object that the replica returned.</summary>
    public VersionedObject? Object { get; set; }

    /// <summary>Get: whether the replica holds the result that the client receives.</summary>
    public bool HoldsShown { get; set; }

    /// <summary>Get: whether the replica's copy is stale.</summary>
    public bool NeedsRepair { get; set; }

    /// <summary>Put: whether the replica was asked to assign the write's dot.</summary>
    public bool IsAskedToMint { get; set; }

    /// <summary>Whether a fallback has replaced this replica.</summary>
    public bool IsReplaced { get; set; }

    /// <summary>When it was asked first.</summary>
    public long AskedAt { get; set; }

    /// <summary>The time at which a fallback replaces this replica unless it has responded.</summary>
    public long ReplacedAt { get; set; } = long.MaxValue;

    /// <summary>The time at which the request is resent unless the replica has responded.</summary>
    public long ResendAt { get; set; } = long.MaxValue;

    /// <summary>The current resend delay in milliseconds.</summary>
    public long ResendAfter { get; set; }

    public ReplicaAnswer Answer => new(Replica, StandsFor, Kind, NeedsRepair);
}
