using System.Collections;
using ActorDist.Node.Capabilities.Overview;
using ActorDist.Node.Configuration;
using ActorDist.Node.Http.Description;
using ActorDist.Node.Page;

namespace ActorDist.Node.Capabilities;

/// <summary>Maps all HTTP routes of a node except the metrics.</summary>
internal static class NodeRoutes
{
    /// <summary>Maps the routes of a node with default settings.</summary>
    /// <param name="routes">The route builder.</param>
    /// <param name="hasFaults">Enables fault injection. Otherwise its routes return 403.</param>
    /// <param name="hasDistributedData">Enables the Akka.DistributedData benchmark routes.</param>
    /// <param name="stage">The guided tour's settings, or null.</param>
    public static void MapNodeRoutes(this IEndpointRouteBuilder routes, bool hasFaults, bool hasDistributedData, StageSettings? stage = null)
    {
        var options = new NodeOptions
        {
            Overrides = [$"actordist.faults.enabled={Switch(hasFaults)}", $"actordist.benchmark.distributed-data={Switch(hasDistributedData)}"],
        };
        routes.MapNodeRoutes(NodeCapabilities.Of(HoconLayers.Load(HoconLayers.Shipped, options, new Hashtable())), stage);

        static string Switch(bool isOn) => isOn ? "on" : "off";
    }

    /// <summary>Maps every capability's routes, the dashboard and the OpenAPI documents.</summary>
    internal static void MapNodeRoutes(this IEndpointRouteBuilder routes, IReadOnlyList<Capability> capabilities, StageSettings? stage)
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
