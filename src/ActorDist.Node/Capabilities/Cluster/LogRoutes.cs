using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The routes that get and set this node's log level.</summary>
internal static class LogRoutes
{
    private const int MaxBody = 256;
    private const string Example = """{"level": "debug"}""";

    /// <summary>Maps /v1/log/level.</summary>
    public static void MapLogRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/v1/log/level", Serve((http, log) => WriteAsync(http, log)))
            .WithMetadata(new RouteDescription("cluster", "Returns this node's log level.") { Answer = typeof(NodeJson.LogLevelBody) });
        routes.MapPut("/v1/log/level", Serve(SetAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "cluster", "Sets the log level until the next restart: debug, info, warning or error.", RouteInput.IdempotencyKey)
            {
                Body = typeof(NodeJson.LogLevelBody),
                Answer = typeof(NodeJson.LogLevelBody),
            });

        RequestDelegate Serve(Func<HttpContext, ILogThreshold, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static async Task SetAsync(HttpContext http, ILogThreshold log)
    {
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.LogLevelBody, MaxBody, Example);
        var level = (body?.Level ?? "").ToLowerInvariant();
        if (!ILogThreshold.Levels.Contains(level, StringComparer.Ordinal))
            throw RefusedRequestException.BadRequest($"The level must be one of {string.Join(", ", ILogThreshold.Levels)}, e.g. {Example}.");
        log.Level = level;
        await WriteAsync(http, log);
    }

    private static Task WriteAsync(HttpContext http, ILogThreshold log) =>
        NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.LogLevelBody(log.Level));
}
