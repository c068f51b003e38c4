using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum;

/// <summary>Per-request options. Unset values use the bucket's defaults.</summary>
public sealed record QuorumOptions
{
    /// <summary>Uses the bucket's defaults for everything.</summary>
    public static QuorumOptions Default { get; } = new();

    /// <summary>The number of replicas of the key.</summary>
    public int? N { get; init; }

    /// <summary>Replies that a get needs.</summary>
    public QuorumSize R { get; init; }

    /// <summary>The number of replicas that must durably store a put or delete.</summary>
    public QuorumSize W { get; init; }

    /// <summary>How many of a get's replies must come from primaries.</summary>
    public QuorumSize PR { get; init; }

    /// <summary>How many of a put's or delete's replies must come from primaries.</summary>
    public QuorumSize PW { get; init; }

    /// <summary>Whether fallbacks may stand in for primaries.</summary>
    public bool? Sloppy { get; init; }

    /// <summary>Whether a "not found" reply counts toward a get's quorum.</summary>
    public bool? NotFoundOk { get; init; }

    /// <summary>Whether a get returns early if a majority replies "not found".</summary>
    public bool? BasicQuorum { get; init; }

    /// <summary>Whether a get waits for read repair, so that a later get cannot miss its result.</summary>
    public bool? BlockingRepair { get; init; }

    /// <summary>Whether a put or delete returns the resulting values and context.</summary>
    public bool ReturnBody { get; init; }

    /// <summary>The request timeout.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>A new session token, or the one from the session's last reply for this key. Null for no session guarantees.</summary>
    public SessionToken? Session { get; init; }

    /// <summary>Returns a copy of the request with these options applied.</summary>
    public QuorumRequest On(QuorumRequest request) => request with
    {
        N = N,
        R = R,
        W = W,
        PR = PR,
        PW = PW,
        Sloppy = Sloppy,
        NotFoundOk = NotFoundOk,
        BasicQuorum = BasicQuorum,
        BlockingRepair = BlockingRepair,
        ReturnBody = ReturnBody,
        Timeout = Timeout is { } timeout ? (long)timeout.TotalMilliseconds : null,
        Session = Session,
    };
}
