using System.Collections;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using Microsoft.AspNetCore.Routing;

namespace ActorDist.Node.Tests.Http;

internal static class ShippedRoutes
{
    /// <summary>Maps the routes of a node with default settings, except that its optional routes are all on or all off.</summary>
    public static void MapShippedRoutes(this IEndpointRouteBuilder routes, bool hasOptionalRoutes)
    {
        var state = hasOptionalRoutes ? "on" : "off";
        var options = new NodeOptions
        {
            Overrides = [$"actordist.faults.enabled={state}", $"actordist.benchmark.distributed-data={state}"],
        };
        routes.MapNodeRoutes(NodeCapabilities.Of(HoconLayers.Load(HoconLayers.Shipped, options, new Hashtable())), stage: null);
    }
}
