using System.Runtime.InteropServices;

namespace ActorDist.Autoscale.Cloud;

/// <summary>How a call to the cloud ended.</summary>
/// <param name="Outcome">What is known of it.</param>
/// <param name="Error">Why it was not done, or is not known to be; empty where it was.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CloudAnswer(CloudOutcome Outcome, string Error = "")
{
    /// <summary>Done.</summary>
    public static CloudAnswer Done => new(CloudOutcome.Done);

    /// <summary>A creation whose token was used up: its server exists no more, and this call created none.</summary>
    public bool IsSpent { get; init; }

    /// <summary>How long the cloud wants to be left alone; null where it does not say.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The ID of the created server, if the cloud returned one. The group records it before any listing shows it.</summary>
    public string? ServerId { get; init; }

    /// <summary>Ignores <see cref="ServerId"/>, so that a successful creation equals <see cref="Done"/>.</summary>
    public bool Equals(CloudAnswer other) => Outcome == other.Outcome && IsSpent == other.IsSpent && RetryAfter == other.RetryAfter
        && string.Equals(Error, other.Error, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Outcome, Error, IsSpent, RetryAfter);
}

/// <summary>A group's servers, or why they could not be listed.</summary>
/// <param name="Servers">The servers, in order of their creation.</param>
/// <param name="Error">Null where they were listed.</param>
public sealed record CloudListing(IReadOnlyList<CloudServer> Servers, string? Error = null)
{
    /// <summary>
    /// When the cloud listed them, by the clock that says when they were created, Unix time in milliseconds; null where it does not say. How long
    /// a server has been building is known by no other clock: this node's may be wrong.
    /// </summary>
    public long? AtMs { get; init; }

    /// <summary>How long the cloud wants to be left alone; null where it does not say.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
