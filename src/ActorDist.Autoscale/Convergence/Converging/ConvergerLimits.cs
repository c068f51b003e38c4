using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>The limits and delays of a converger.</summary>
/// <param name="Plan">The limits of one round.</param>
/// <param name="MaxParallel">The maximum number of concurrent cloud calls.</param>
/// <param name="Poll">The polling interval while servers are building.</param>
/// <param name="FirstRetry">The delay after the first failure. It doubles with each further failure.</param>
/// <param name="LastRetry">The maximum retry delay. It also applies after a permanent rejection.</param>
/// <param name="MaxRetries">The number of consecutive failures that puts the group into the error state. Retries continue after
/// that.</param>
internal sealed record ConvergerLimits(
    PlanLimits Plan, int MaxParallel, TimeSpan Poll, TimeSpan FirstRetry, TimeSpan LastRetry, int MaxRetries)
{
    /// <summary>How long a change may take to appear in the cloud's listings.</summary>
    public TimeSpan ListingLag { get; init; } = TimeSpan.FromSeconds(30);
}
