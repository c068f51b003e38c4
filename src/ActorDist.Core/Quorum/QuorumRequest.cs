namespace ActorDist.Core.Quorum;

/// <summary>
/// A client request. It gets exactly one <see cref="QuorumCompletion"/>, unless the process dies. Unset options use the bucket's defaults.
/// </summary>
/// <param name="Key">The object's key.</param>
/// <param name="Operation">The operation.</param>
/// <param name="Tag">Caller state, returned with the completion.</param>
public sealed record QuorumRequest(QuorumKey Key, QuorumOperation Operation, object? Tag)
{
    /// <summary>Put: the value.</summary>
    public ReadOnlyMemory<byte> Value { get; init; }

    /// <summary>Put and delete: the context from the get whose values this replaces.</summary>
    public ContextToken? Context { get; init; }

    /// <summary>The session that it belongs to; null for none.</summary>
    public SessionToken? Session { get; init; }

    /// <summary>Replicas of the key.</summary>
    public int? N { get; init; }

    /// <summary>Replies that a get needs.</summary>
    public QuorumSize R { get; init; }

    /// <summary>Replies that a put or delete needs.</summary>
    public QuorumSize W { get; init; }

    /// <summary>How many of a get's replies must come from primaries.</summary>
    public QuorumSize PR { get; init; }

    /// <summary>How many of a put's or delete's replies must come from primaries.</summary>
    public QuorumSize PW { get; init; }

    /// <summary>Whether fallbacks may stand in for primaries.</summary>
    public bool? Sloppy { get; init; }

    /// <summary>Get: whether a replica that holds nothing counts as a reply.</summary>
    public bool? NotFoundOk { get; init; }

    /// <summary>Get: whether it gives up when a majority holds nothing.</summary>
    public bool? BasicQuorum { get; init; }

    /// <summary>Get: whether to write the result back before returning, so that a later get cannot miss it.</summary>
    public bool? BlockingRepair { get; init; }

    /// <summary>Put and delete: whether to return the resulting values and context from the first replica that stored the write.</summary>
    public bool ReturnBody { get; init; }

    /// <summary>The timeout in milliseconds.</summary>
    public long? Timeout { get; init; }
}
