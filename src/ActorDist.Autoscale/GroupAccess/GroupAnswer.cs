using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>The result of sending a command to a group.</summary>
/// <param name="Group">The group, as <c>TENANT/ID</c>.</param>
/// <param name="Kind">Whether the group processed the command. A processed command may still have been rejected.</param>
/// <param name="Reply">The group's reply, if it processed the command.</param>
/// <param name="Error">The reason for a failed or unknown outcome.</param>
internal sealed record GroupAnswer(string Group, OutcomeKind Kind, GroupReply? Reply, string Error)
{
    /// <summary>True if the request was not run because another with the same idempotency key is in progress on this node.</summary>
    public bool IsInProgress { get; init; }

    /// <summary>The remaining cooldown after a cooldown rejection, or null if none remains.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The reason that a new group could not be added to its tenant, if any.</summary>
    public TenantOutcome? Listed { get; init; }

    /// <summary>Whether a lookup failed because <see cref="Group"/> gave up the name, and no other group has it.</summary>
    internal bool WasRenamed { get; init; }
}
