using ActorDist.Cluster.Health;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The probes that pace rolling restarts and drains.</summary>
internal static class RestartRoutes
{
    public static void MapRestartRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/caught-up", CaughtUpAsync)
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 if the node is ready, has not lost its disk, and was repaired after its start, else 503.")
            { Answer = typeof(NodeJson.Readiness), OtherAnswers = [(503, typeof(NodeJson.Readiness))] });
        routes.MapGet("/may-stop", RefusedRequestException.Answered<StopGate>(routes.ServiceProvider, MayStopAsync))
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 if the replicas keep a majority without this node, else 503.",
                RouteInput.Switch("wait", "Tell the other replicas that this node is about to stop, and answer when it is its turn."))
            { Answer = typeof(NodeJson.Readiness), OtherAnswers = [(503, typeof(NodeJson.Readiness))] });
    }

    private static async Task CaughtUpAsync(HttpContext http)
    {
        var notReady = await HealthRoutes.ReasonsAsync(http.RequestServices);
        var obstacle = notReady.Count > 0 ? notReady[0] : http.RequestServices.GetRequiredService<RestartHealth>().WhyBehind();
        await AnswerAsync(http, obstacle);
    }

    private static async Task MayStopAsync(HttpContext http, StopGate gate)
    {
        var waits = QuerySwitch.Of(http.Request.Query["wait"])
            ?? throw RefusedRequestException.BadRequest($"wait must be true or false; it is '{http.Request.Query["wait"]}'.");
        var verdict = waits ? await gate.WaitAsync(http.RequestAborted) : await gate.CheckAsync();
        await AnswerAsync(http, verdict.Objection);
    }

    private static Task AnswerAsync(HttpContext http, string? obstacle)
    {
        var state = HealthRoutes.LifecycleOf(http.RequestServices).Name;
        return obstacle is null
            ? NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.Readiness(true, [], state))
            : NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new NodeJson.Readiness(false, [obstacle], state));
    }
}
