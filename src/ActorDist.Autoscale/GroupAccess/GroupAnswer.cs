using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>What became of a decision.</summary>
/// <param name="Group">The group.</param>
/// <param name="Kind">Done: the reply says how it was decided. Else nothing was done, or it is not known.</param>
/// <param name="Reply">How it was decided.</param>
/// <param name="Error">Why not, or why it is not known.</param>
public sealed record GroupAnswer(string Group, OutcomeKind Kind, GroupReply? Reply, string Error)
{
    /// <summary>Whether a request with the same idempotency key is being decided at this node; nothing was done for this one.</summary>
    public bool IsInProgress { get; init; }

    /// <summary>Refused for a cooldown: when it has passed; null where it has.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Why a tenant's list did not take a new group; null where it did, or was not asked.</summary>
    public TenantOutcome? Listed { get; init; }
}
