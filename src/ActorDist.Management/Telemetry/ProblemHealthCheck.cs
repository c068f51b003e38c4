using ActorDist.Management.Membership;
using ActorDist.Management.Problems;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Telemetry;

/// <summary>Unhealthy unless this member is Up. A member that has a problem, or cannot tell, gets the registered status.</summary>
internal sealed class ProblemHealthCheck(IServiceProvider services) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(Check(context.Registration.FailureStatus));

    private HealthCheckResult Check(HealthStatus failureStatus)
    {
        var system = services.GetService<ActorSystem>();
        if (system is not null && Obstacle(system) is { } obstacle)
            return HealthCheckResult.Unhealthy(obstacle);
        if (system is null || !system.HasExtension<ProblemWatch>())
        {
            return new HealthCheckResult(
                failureStatus, "Nothing searches for problems. Call AddClusterDashboard or AddClusterReporter in AddAkka.");
        }

        var problems = ProblemWatch.Of(system).Problems;
        return problems.Count == 0
            ? HealthCheckResult.Healthy("No problems found.")
            : new HealthCheckResult(failureStatus, string.Join('\n', problems.Select(Describe)));
    }

    private static string Describe(Problem problem) => $"{problem.Check}: {problem.Describe()}";

    /// <summary>Why this node cannot do its work, or null. A load balancer must avoid it, whatever the other members' state.</summary>
    private static string? Obstacle(ActorSystem system)
    {
        if (system.WhenTerminated.IsCompleted)
            return "The actor system has terminated.";
        if (system.TryGetExtension<CoordinatedShutdown>(out var shutdown) && shutdown.ShutdownReason is not null)
            return "The node is shutting down.";
        if (!system.TryGetExtension<AkkaCluster>(out var cluster) || cluster.State.Members.IsEmpty)
            return $"{ProblemChecks.Membership}: {JoinAdvice.Of(system).Reason}";

        var status = cluster.SelfMember.Status;
        return status == MemberStatus.Up ? null : $"{ProblemChecks.Membership}: The member is {status}, not Up.";
    }
}
