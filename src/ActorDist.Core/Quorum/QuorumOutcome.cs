using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum;

/// <summary>How a request ended.</summary>
/// <param name="Kind"> Done: enough replicas answered. Failed: certainly nothing was written. Unknown: the write is on fewer replicas than
/// asked, perhaps on none; it may spread later. </param>
/// <param name="Reason">Failed or unknown: a readable reason.</param>
public sealed record QuorumOutcome(OutcomeKind Kind, string? Reason)
{
    /// <summary>The live values, for a get or a put that requested the body. Empty if there are none.</summary>
    public IReadOnlyList<Sibling> Siblings { get; init; } = [];

    /// <summary>
    /// The context of the returned values, also set for a deleted object. Null if no replica has the key. Also null for a put that did not
    /// request the body, because that writer has not seen concurrent values.
    /// </summary>
    public ContextToken? Context { get; init; }

    /// <summary>The token for the session's next request on this key. Set if a session request succeeded.</summary>
    public SessionToken? Session { get; init; }

    /// <summary>The vector clock of the returned values, for display.</summary>
    public VectorClock Clock { get; init; }

    /// <summary>The dot assigned to a put or delete.</summary>
    public Dot? Dot { get; init; }

    /// <summary>Which replicas were asked, and what they had answered by then.</summary>
    public IReadOnlyList<ReplicaAnswer> Answers { get; init; } = [];

    /// <summary>A warning that the object is close to a size limit.</summary>
    public string? Warning { get; init; }

    /// <summary>Whether the request failed validation, regardless of the replicas' data or availability.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>Whether the write would take the object past a size or sibling limit, so that repeating it cannot help.</summary>
    public bool IsOverLimit { get; init; }

    internal static QuorumOutcome Failed(string reason) => new(OutcomeKind.Failed, reason);
}
