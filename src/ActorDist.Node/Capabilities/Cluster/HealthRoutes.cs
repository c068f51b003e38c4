using System.Globalization;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Node.Http.Description;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;

namespace ActorDist.Node.Http;

/// <summary>Whether the process lives, and whether it can do its work.</summary>
public static class HealthRoutes
{
    private static readonly TimeSpan RegionTimeout = TimeSpan.FromSeconds(1);

    /// <summary>A sync takes a millisecond, and ten where others use the disk too.</summary>
    private static readonly TimeSpan SlowDisk = TimeSpan.FromSeconds(1);

    /// <summary>Maps /alive and /ready.</summary>
    public static void MapHealthRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/alive", static http => NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.Liveness(true)))
            .WithMetadata(new RouteDescription(
                "cluster", "Whether the process runs.")
            { Answer = typeof(NodeJson.Liveness) });
        routes.MapGet("/ready", ReadyAsync)
            .WithMetadata(new RouteDescription(
                "cluster", "Whether the node can do its work, what stands in the way, and what is wanting though it can.")
            { Answer = typeof(NodeJson.Readiness) });
    }

    private static async Task ReadyAsync(HttpContext http)
    {
        var reasons = await ReasonsAsync(http.RequestServices);
        await NodeJson.WriteAsync(
            http,
            reasons.Count == 0 ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable,
            new NodeJson.Readiness(reasons.Count == 0, [.. reasons, .. Warnings(http.RequestServices)]));
    }

    /// <summary>What is wanting though the node does its work: the next fault may be one too many.</summary>
    private static IEnumerable<string> Warnings(IServiceProvider services)
    {
        foreach (var wanting in (services.GetService<IReplicaCensus>()?.Count() ?? []).Where(count => count.Missing.Count > 0)
            .GroupBy(count => $"{count.Answering} of {count.Replicas} replicas answer: {string.Join("; ", count.Missing)}", StringComparer.Ordinal))
        {
            yield return $"Of the {string.Join(" and the ", wanting.Select(count => count.Store))}, {wanting.Key}.";
        }

        if (services.GetService<INodeStorage>()?.Health is { } disk && disk.Slowest >= SlowDisk)
            yield return string.Create(CultureInfo.InvariantCulture, $"The disk is slow: a change took {disk.Slowest.TotalSeconds:0.0} s until it was there.");
    }

    /// <summary>
    /// Ready is: a member that is Up, in the majority as far as it knows, whose region has found its coordinator and whose reads a quorum
    /// of the replicas answers, and all of whose stores know their replicas.
    /// </summary>
    internal static async Task<IReadOnlyList<string>> ReasonsAsync(IServiceProvider services)
    {
        if (services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested)
        {
            return ["The node is leaving."];
        }

        if (services.GetService<INodeStorage>()?.Shortage is { } shortage)
        {
            return [$"No change is taken in: {shortage}."];
        }

        var system = services.GetRequiredService<ActorSystem>();
        var cluster = Akka.Cluster.Cluster.Get(system);
        if (cluster.SelfMember.Status != MemberStatus.Up)
        {
            return [cluster.SelfMember.Status == MemberStatus.Removed
                ? JoinBoard.Get(system).Describe()
                : $"The member is {cluster.SelfMember.Status}, not Up."];
        }

        try
        {
            var region = ClusterSharding.Get(system).ShardRegion(ScalingRequestRegistration.TypeName);
            await region.Ask<CurrentRegions>(GetCurrentRegions.Instance, RegionTimeout);
            var fault = await services.GetRequiredService<QuorumProbe>().FaultAsync()
                ?? (services.GetService<IReplicaCensus>() is { } census ? await StoreLag.FaultAsync(census) : null);
            return fault is null ? [] : [fault];
        }
        catch (AskTimeoutException)
        {
            return ["The shard region has not found its coordinator."];
        }
        catch (ArgumentException)
        {
            return ["The shard region has stopped: the node was downed."];
        }
    }
}
