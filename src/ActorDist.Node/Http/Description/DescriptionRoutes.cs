using System.Text.Json.Nodes;

namespace ActorDist.Node.Http.Description;

/// <summary>Serves an OpenAPI document per capability and a combined one. The page /api renders them.</summary>
internal static class DescriptionRoutes
{
    /// <summary>Maps /openapi.json and /openapi/{capability}.json.</summary>
    public static void MapDescriptions(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/openapi.json", http => ServeAsync(http, capability: null)).ExcludeFromDescription();
        routes.MapGet("/openapi/{capability}.json", http => ServeAsync(http, (string)http.Request.RouteValues["capability"]!)).ExcludeFromDescription();
    }

    private static async Task ServeAsync(HttpContext http, string? capability)
    {
        var routes = http.RequestServices.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>().ToArray();
        var written = routes.Where(route => route.Metadata.GetMetadata<WrittenDescription>() is not null)
            .ToDictionary(route => route.Metadata.GetRequiredMetadata<WrittenDescription>().Capability, StringComparer.Ordinal);
        if (capability is not null && written.TryGetValue(capability, out var own))
        {
            await own.RequestDelegate!(http);
            return;
        }

        var described = routes
            .Where(route => route.Metadata.GetMetadata<RouteDescription>() is { } description
                && (capability is null || string.Equals(description.Capability, capability, StringComparison.Ordinal)))
            .ToArray();
        if (described.Length == 0)
        {
            await NodeJson.WriteErrorAsync(
                http, StatusCodes.Status404NotFound, $"There is no capability '{capability}'. See /openapi.json for all of them.");
            return;
        }

        var document = OpenApiDocument.Of($"ActorDist {capability}".TrimEnd(), described);
        if (capability is null)
        {
            foreach (var route in written.Values)
                Add(document, route.Metadata.GetRequiredMetadata<WrittenDescription>());
        }

        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, document);
    }

    /// <summary>Merges the paths and components of a hand-written document.</summary>
    private static void Add(JsonObject document, WrittenDescription written)
    {
        var other = written.Read();
        foreach (var (path, item) in other["paths"]!.AsObject())
        {
            foreach (var (_, operation) in item!.AsObject())
                operation!["tags"] = new JsonArray(written.Capability);
            document["paths"]![path] = item.DeepClone();
        }

        var shapes = (document["components"] ??= new JsonObject()).AsObject();
        foreach (var (kind, each) in other["components"]?.AsObject() ?? [])
        {
            foreach (var (name, shape) in each!.AsObject())
                (shapes[kind] ??= new JsonObject())[name] = shape!.DeepClone();
        }
    }
}
