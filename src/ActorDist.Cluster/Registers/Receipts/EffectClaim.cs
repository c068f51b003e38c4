using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>How a claim on a name stands.</summary>
/// <param name="Standing">What to do.</param>
public sealed record EffectClaim(ClaimStanding Standing)
{
    /// <summary>What was answered the first time.</summary>
    public ReadOnlyMemory<byte> Answer { get; init; }

    /// <summary>Why nothing can be done under a name.</summary>
    public string Reason { get; init; } = "";

    /// <summary>What to tell the client of a refused claim: unknown if an earlier attempt with the key may have succeeded.</summary>
    public OutcomeKind RefusedAs { get; init; } = OutcomeKind.Failed;

    internal (OpId Id, Receipt Begun)? Claimed { get; init; }
}

/// <summary>What to do about a name that was claimed.</summary>
public enum ClaimStanding
{
    /// <summary>It is this caller's: do it, then say how it ended.</summary>
    Mine,

    /// <summary>It was done: answer the same.</summary>
    Answered,

    /// <summary>It was begun and has not ended, or whoever began it is gone: it may have been done.</summary>
    Begun,

    /// <summary>The name was given to another request.</summary>
    Reused,

    /// <summary>It could not be claimed, so this attempt did nothing.</summary>
    Refused,
}
