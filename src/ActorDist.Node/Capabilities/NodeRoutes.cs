using System.Collections;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Http.Description;
using ActorDist.Node.Page;

namespace ActorDist.Node.Http;

/// <summary>All that a node serves over HTTP, but for its metrics.</summary>
public static class NodeRoutes
{
    /// <summary>Maps the routes of a node whose settings are the usual ones.</summary>
    /// <param name="routes">Where.</param>
    /// <param name="hasFaults">Whether faults are enabled; where they are not, their routes say so.</param>
    /// <param name="hasDistributedData">Whether Akka.DistributedData is there to be compared with.</param>
    /// <param name="stage">How the node is shown to people; null for not at all.</param>
    public static void MapNodeRoutes(this IEndpointRouteBuilder routes, bool hasFaults, bool hasDistributedData, StageSettings? stage = null)
    {
        var options = new NodeOptions
        {
            Overrides = [$"actordist.faults.enabled={Switch(hasFaults)}", $"actordist.benchmark.distributed-data={Switch(hasDistributedData)}"],
        };
        routes.MapNodeRoutes(NodeCapabilities.Of(HoconLayers.Load(HoconLayers.Shipped, options, new Hashtable())), stage);

        static string Switch(bool isOn) => isOn ? "on" : "off";
    }

    /// <summary>Maps every capability's routes, the page, and the description of them all.</summary>
    /// <param name="routes">Where.</param>
    /// <param name="capabilities">What the node can do.</param>
    /// <param name="stage">How the node is shown to people; null for not at all.</param>
    internal static void MapNodeRoutes(this IEndpointRouteBuilder routes, IReadOnlyList<Capability> capabilities, StageSettings? stage)
    {
        foreach (var capability in capabilities)
            capability.MapRoutes(routes);
        // The panels of the page that not every node has.
        string[] panels = [.. capabilities.SelectMany(each => each.Panels), .. stage is { Enabled: true } ? (string[])["stage"] : []];
        routes.MapOverviewRoutes(panels, stage?.Url);
        routes.MapPage();
        routes.MapDescriptions();
    }
}
