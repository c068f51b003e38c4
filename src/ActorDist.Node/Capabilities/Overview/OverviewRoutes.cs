using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Management.Overview;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Overview;

/// <summary>Every node's report about itself and about the others, gathered by this node.</summary>
internal static class OverviewRoutes
{
    /// <summary>
    /// Maps /cluster/overview. The peer reports grow quadratically with the cluster, so <c>?peers=unusual</c> omits the healthy ones.
    /// </summary>
    /// <param name="routes">The route builder.</param>
    /// <param name="features">The optional dashboard features of this node, such as faults.</param>
    /// <param name="tour">The URL of the guided tour, or null.</param>
    public static void MapOverviewRoutes(this IEndpointRouteBuilder routes, IReadOnlyList<string> features, Uri? tour = null) =>
        routes.MapGet("/cluster/overview", http => ServeAsync(http, features, tour))
            .WithMetadata(new RouteDescription(
                "cluster", "Returns each node's report on itself and its peers.",
                RouteInput.Query("peers", "With unusual, healthy peers are omitted.", "all", "unusual"))
            {
                Answer = typeof(NodeJson.OverviewBody),
            });

    private static Task ServeAsync(HttpContext http, IReadOnlyList<string> features, Uri? tour)
    {
        var peers = http.Request.Query["peers"].ToString();
        if (peers is not ("" or "all" or "unusual"))
            return NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, $"peers must be all or unusual; it is '{peers}'.");
        var isShort = peers is "unusual";
        var overview = http.RequestServices.GetRequiredService<ClusterOverview>();
        var directory = http.RequestServices.GetRequiredService<NodeDirectory>();
        return NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.OverviewBody(
            http.RequestServices.GetRequiredService<NodeEventLog>().Node,
            DateTimeOffset.UtcNow,
            features,
            overview.ShardCounts,
            [.. overview.Look().Select(entry => new NodeJson.OverviewNodeBody(
                Math.Round(entry.Age.TotalMilliseconds), isShort ? entry.Report.WithoutHealthyPeers() : entry.Report))],
            [.. directory.Nodes.Select(node => new NodeJson.EndpointBody(node.Name, node.Http))])
        {
            Tour = tour,
        });
    }
}
