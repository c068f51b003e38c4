using ActorDist.Management.Telemetry;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorDist.Dashboard;

/// <summary>Adds a member's problems to an application's health checks.</summary>
public static class ClusterHealthChecks
{
    /// <summary>Adds the check <c>actordist</c>, which is unhealthy unless this member is Up, and fails while it has a problem.</summary>
    /// <param name="checks">The result of <c>AddHealthChecks</c>.</param>
    /// <param name="failureStatus">
    /// The status for a problem. The default gives HTTP status 200, because a shared cause such as a database would otherwise fail the
    /// probes of all members at once.
    /// </param>
    /// <param name="tags">Tags by which an endpoint can select the check.</param>
    public static IHealthChecksBuilder AddClusterProblems(
        this IHealthChecksBuilder checks, HealthStatus failureStatus = HealthStatus.Degraded, IEnumerable<string>? tags = null)
    {
        ArgumentNullException.ThrowIfNull(checks);
        return checks.Add(new HealthCheckRegistration("actordist", services => new ProblemHealthCheck(services), failureStatus, tags));
    }
}
