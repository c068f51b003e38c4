using ActorDist.Node.Capabilities.Overview;
using ActorDist.Node.Configuration;
using ActorDist.Node.Http.Description;
using ActorDist.Node.Page;

namespace ActorDist.Node.Capabilities;

/// <summary>Maps all HTTP routes of a node except the metrics.</summary>
internal static class NodeRoutes
{
    /// <summary>Maps every capability's routes, the dashboard and the OpenAPI documents.</summary>
    public static void MapNodeRoutes(this IEndpointRouteBuilder routes, IReadOnlyList<Capability> capabilities, StageSettings? stage)
    {
        foreach (var capability in capabilities)
            capability.MapRoutes(routes);
        // The optional dashboard panels.
        string[] panels = [.. capabilities.SelectMany(each => each.Panels), .. stage is { Enabled: true } ? (string[])["stage"] : []];
        routes.MapOverviewRoutes(panels, stage?.Url);
        routes.MapPage();
        routes.MapDescriptions();
    }
}
