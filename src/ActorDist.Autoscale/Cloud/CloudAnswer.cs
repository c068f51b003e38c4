using System.Runtime.InteropServices;

namespace ActorDist.Autoscale.Cloud;

/// <summary>The result of a cloud call.</summary>
/// <param name="Outcome">Whether the call took effect.</param>
/// <param name="Error">Why the call failed or its outcome is unknown. Empty on success.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CloudAnswer(CloudOutcome Outcome, string Error = "")
{
    /// <summary>A successful result.</summary>
    public static CloudAnswer Done => new(CloudOutcome.Done);

    /// <summary>True if a create call reused the token of a server that has since been deleted. No new server was created.</summary>
    public bool IsSpent { get; init; }

    /// <summary>The retry delay that the cloud requested, if any.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The ID of the created server, if the cloud returned one. The group records it before any listing shows it.</summary>
    public string? ServerId { get; init; }

    /// <summary>For a stale call, the other cluster that owns the group, if that is the reason.</summary>
    internal string? OtherOwner { get; init; }

    /// <summary>Ignores <see cref="ServerId"/>, so that a successful creation equals <see cref="Done"/>.</summary>
    public bool Equals(CloudAnswer other) => Outcome == other.Outcome && IsSpent == other.IsSpent && RetryAfter == other.RetryAfter
        && string.Equals(Error, other.Error, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Outcome, Error, IsSpent, RetryAfter);
}

/// <summary>The result of listing a group's servers.</summary>
/// <param name="Servers">The servers, oldest first.</param>
/// <param name="Error">Why the listing failed, or null on success.</param>
public sealed record CloudListing(IReadOnlyList<CloudServer> Servers, string? Error = null)
{
    /// <summary>
    /// The cloud's time of the listing in Unix milliseconds, if reported. Build durations are measured against it, because this node's
    /// clock may differ from the cloud's.
    /// </summary>
    public long? AtMs { get; init; }

    /// <summary>The other cluster that owns the group's servers, or null.</summary>
    internal string? OtherOwner { get; init; }

    /// <summary>Whether the servers are this cluster's, but <see cref="ICloud.MarkAsync"/> has yet to record that in the cloud.</summary>
    internal bool NeedsMarks { get; init; }

    /// <summary>Whether the group has servers, and the cloud names no owner for any of them.</summary>
    internal bool IsUnmarked { get; init; }

    /// <summary>The retry delay that the cloud requested, if any.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
