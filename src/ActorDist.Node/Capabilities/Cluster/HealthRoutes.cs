using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Lifecycle;
using ActorDist.Node.Capabilities.Autoscale;
using ActorDist.Node.Capabilities.Backups;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The liveness, readiness and diagnosis routes.</summary>
internal static class HealthRoutes
{
    /// <summary>Longer than the members take to notice a silent one, after which they stop requiring a link to it.</summary>
    private static readonly TimeSpan LinkGrace = TimeSpan.FromSeconds(10);

    /// <summary>Maps /alive, /ready, /v1/health and /v1/doctor.</summary>
    public static void MapHealthRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/alive", AliveAsync)
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 while the process runs.",
                RouteInput.Switch("quorum", $"Also read from a quorum. After 0.5 s without one, answer with {NodeCondition.Header}."))
            { Answer = typeof(NodeJson.Liveness) });
        routes.MapGet("/ready", ReadyAsync)
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 if the node can serve requests, else 503. The reasons list causes and warnings.",
                RouteInput.Switch("before-join", "Also return 200 from a replica that reaches a quorum while it waits to join."))
            { Answer = typeof(NodeJson.Readiness), OtherAnswers = [(503, typeof(NodeJson.Readiness))] });
        routes.MapGet("/v1/health", RefusedRequestException.Answered<ClusterDoctor>(
                routes.ServiceProvider,
                static async (http, doctor) => await NodeJson.WriteAsync(http, StatusCodes.Status200OK, await doctor.SummarizeAsync())))
            .WithMetadata(new RouteDescription(
                "cluster", "Returns the doctor's summary: what works through this node, what does not, and the commands that repair it.")
            { Answer = typeof(HealthSummary) });
        routes.MapGet("/v1/doctor", RefusedRequestException.Answered<ClusterDoctor>(
                routes.ServiceProvider,
                static async (http, doctor) => await NodeJson.WriteAsync(http, StatusCodes.Status200OK, await doctor.DiagnoseAsync())))
            .WithMetadata(new RouteDescription(
                "cluster", "Checks every node, and reports how many more failures each store survives.")
            { Answer = typeof(Diagnosis) });
    }

    /// <summary>The checks of /ready as this node's report to the doctor.</summary>
    internal static async Task<IReadOnlyList<HealthFinding>> FindingsAsync(IServiceProvider services) =>
        await FindingsAsync(services, await ReasonsAsync(services) is [var reason, ..] ? reason : null);

    private static async Task<IReadOnlyList<HealthFinding>> FindingsAsync(IServiceProvider services, string? notReady) =>
    [
        notReady is not null
            ? new HealthFinding("ready", HealthStatus.Critical, notReady, Remedy(services))
            : new HealthFinding("ready", HealthStatus.Ok, "Requests are served."),
        .. services.GetRequiredService<NodeHealth>().Check(),
        .. await services.GetRequiredService<RestoredGroups>().FindingsAsync(),
        .. services.GetRequiredService<RepairHealth>().Check(),
        .. PartitionHealth.Check(services.GetRequiredService<ActorSystem>()),
        .. await services.GetRequiredService<AutoscaleHealth>().FindingsAsync(isReady: notReady is null),
    ];

    internal static async Task<HealthProbe> ProbeAsync(IServiceProvider services)
    {
        var (read, reasons) = (services.GetRequiredService<QuorumProbe>().FaultAsync(), ReasonsAsync(services));
        return new HealthProbe(
            await read is null, await reasons is [var reason, ..] ? reason : null,
            services.GetService<ConsensusClient>() is { AwaitsRestore: true } or { IsInSecondCluster: true })
        {
            RejectsNewKeys = services.GetRequiredService<IdempotencyStore>().IsFull,
            RejectsNewCrdts = services.GetRequiredService<NodeHealth>().RejectsNewCrdts,
        };
    }

    /// <summary>After SIGTERM, the host finishes its requests before the actor system learns of the stop.</summary>
    internal static LifecycleStatus LifecycleOf(IServiceProvider services)
    {
        var status = LifecycleBoard.Get(services.GetRequiredService<ActorSystem>()).Status;
        var isEnding = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested;
        return isEnding && status.State is not LifecycleState.Stopping ? LifecycleStatus.Leaving : status;
    }

    private static string Remedy(IServiceProvider services) => LifecycleOf(services).Conflict is null
        ? "Fix the other findings first, then read this node's log."
        : "Fix this before any other finding.";

    private static async Task AliveAsync(HttpContext http)
    {
        if (QuerySwitch.Of(http.Request.Query["quorum"]) is not { } readsQuorum)
        {
            await NodeJson.WriteErrorAsync(
                http, StatusCodes.Status400BadRequest, $"quorum must be true or false; it is '{http.Request.Query["quorum"]}'.");
            return;
        }

        if (readsQuorum)
            await NodeCondition.CheckQuorumAsync(http);

        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.Liveness(true));
    }

    private static async Task ReadyAsync(HttpContext http)
    {
        var given = http.Request.Query["before-join"];
        if (QuerySwitch.Of(given) is not { } beforeJoin)
        {
            await NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, $"before-join must be true or false; it is '{given}'.");
            return;
        }

        var reasons = await ReasonsAsync(http.RequestServices, beforeJoin);
        await NodeJson.WriteAsync(
            http,
            reasons.Count == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable,
            new NodeJson.Readiness(
                reasons.Count == 0, [.. reasons, .. Warnings(http.RequestServices)], LifecycleOf(http.RequestServices).Name));
    }

    /// <summary>Problems that do not take the node out of service.</summary>
    private static IEnumerable<string> Warnings(IServiceProvider services)
    {
        if (services.GetService<ClusterDoctor>()?.Glance() is { } summary && summary.Causes.Count + summary.Commands.Count > 0)
            yield return summary.ToString();
        foreach (var finding in services.GetService<NodeHealth>()?.Check().Where(each => each.Status != HealthStatus.Ok).Distinct() ?? [])
            yield return finding.ToString();
    }

    /// <summary>A node that keeps waiting for a link is not needed, because the members have a majority and can serve CRDTs too.</summary>
    private static bool MayServeBeforeJoin(LifecycleBoard board) => board.Status.State switch
    {
        LifecycleState.Discovering => false,
        LifecycleState.AwaitingLinks => board.TimeInState < LinkGrace,
        _ => true,
    };

    /// <summary>
    /// Returns the reasons why the node is not ready. A ready node is Up, its shard region has found the coordinator once, it can read
    /// from a quorum, and all its stores know the replica set. None of that depends on a particular other node.
    /// With <paramref name="beforeJoin"/>, a replica needs neither its membership nor the coordinator.
    /// </summary>
    internal static async Task<IReadOnlyList<string>> ReasonsAsync(IServiceProvider services, bool beforeJoin = false)
    {
        var lifecycle = LifecycleOf(services);
        if (lifecycle.State is LifecycleState.Leaving or LifecycleState.Stopping)
        {
            return [lifecycle.Reason];
        }

        if (services.GetService<INodeStorage>()?.Shortage is { } shortage)
        {
            return [$"Writes are rejected: {shortage}."];
        }

        if (lifecycle.Conflict is { } conflict)
        {
            return [conflict];
        }

        var mustBeMember = !beforeJoin || !MayServeBeforeJoin(LifecycleBoard.Get(services.GetRequiredService<ActorSystem>()));
        if (mustBeMember && lifecycle.State is not LifecycleState.Member)
        {
            return [lifecycle.Reason];
        }

        if (mustBeMember && await services.GetRequiredService<CoordinatorCheck>().FaultAsync() is { } noCoordinator)
        {
            return [noCoordinator];
        }

        // Report "awaiting a restore" only if nothing else is wrong, because it tells the operator that the restore can start.
        var awaitsRestore = services.GetService<ConsensusClient>() is { AwaitsRestore: true }
            && services.GetRequiredService<IReplicas>().View.WaitingFor is null;
        var fault = (awaitsRestore ? null : await services.GetRequiredService<QuorumProbe>().FaultAsync())
            ?? (services.GetService<IReplicaCensus>() is { } census ? await StoreLag.FaultAsync(census) : null)
            ?? (awaitsRestore ? $"No data is served: {ConsensusClient.AwaitingRestore}." : null);
        return fault is null ? [] : [fault];
    }
}
