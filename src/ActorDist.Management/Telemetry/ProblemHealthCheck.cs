using ActorDist.Management.Problems;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Telemetry;

/// <summary>Fails while this member has a problem, or cannot tell.</summary>
internal sealed class ProblemHealthCheck(IServiceProvider services) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var failures = Failures();
        if (failures.Length == 0)
            return Task.FromResult(HealthCheckResult.Healthy("No problems found."));
        return Task.FromResult(new HealthCheckResult(context.Registration.FailureStatus, string.Join('\n', failures)));
    }

    private string[] Failures()
    {
        if (services.GetService<ActorSystem>() is not { } system || !system.HasExtension<ProblemWatch>())
            return ["Nothing searches for problems. Call AddClusterDashboard or AddClusterReporter in AddAkka."];
        if (system.WhenTerminated.IsCompleted)
            return ["The actor system has terminated."];

        // The watch allows a starting node some time to join, but it is not healthy meanwhile.
        var watch = ProblemWatch.Of(system);
        var hasJoined = system.TryGetExtension<AkkaCluster>(out var cluster) && !cluster.State.Members.IsEmpty;
        var problems = hasJoined || watch.Problems.Count > 0 ? watch.Problems : [ClusterWatch.NotJoined(system, watch.StartedAt)];
        return [.. problems.Select(problem => $"{problem.Check}: {problem.Describe()}")];
    }
}
