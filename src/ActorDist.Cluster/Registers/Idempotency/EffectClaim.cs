using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>The result of claiming an idempotency key.</summary>
/// <param name="Standing">Tells the caller how to proceed.</param>
internal sealed record EffectClaim(ClaimStanding Standing)
{
    /// <summary>The stored reply of the original request.</summary>
    public ReadOnlyMemory<byte> Answer { get; init; }

    /// <summary>Whether this is the stored result of an earlier request with the same idempotency key.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The reason that the claim was refused.</summary>
    public string Reason { get; init; } = "";

    /// <summary>The outcome to report for a refused claim. It is unknown if an earlier attempt with the key may have succeeded.</summary>
    public OutcomeKind RefusedAs { get; init; } = OutcomeKind.Failed;

    /// <summary>The reason that the original request was rejected, or null. Such a claim is answered, with an empty answer.</summary>
    internal string? Rejection { get; init; }

    internal (OpId Id, KeyRecord Begun)? Claimed { get; init; }
}

/// <summary>The status of a claimed idempotency key.</summary>
internal enum ClaimStanding
{
    /// <summary>The caller owns the key. It must perform the operation and then record the result.</summary>
    Mine,

    /// <summary>The operation has completed. Return the stored reply.</summary>
    Answered,

    /// <summary>Another attempt is still running or was abandoned, so the outcome is unknown.</summary>
    Begun,

    /// <summary>The key was used for a different request.</summary>
    Reused,

    /// <summary>The key could not be claimed, so this attempt did nothing.</summary>
    Refused,
}
