using ActorDist.Cluster.Health;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities;

/// <summary>The probes that pace rolling restarts and drains.</summary>
internal static partial class RestartRoutes
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// If all nodes are told to stop at once, each must get its verdict before the first one leaves, or it would wait for that one.
    /// </summary>
    private static readonly TimeSpan StopDelay = TimeSpan.FromSeconds(3);

    public static void MapRestartRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/caught-up", CaughtUpAsync)
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 if the node is ready, has not lost its disk, and was repaired after its start, else 503.")
            { Answer = typeof(NodeJson.Readiness), OtherAnswers = [(503, typeof(NodeJson.Readiness))] });
        routes.MapGet("/may-stop", RefusedRequestException.Answered<RestartHealth>(routes.ServiceProvider, MayStopAsync))
            .WithMetadata(new RouteDescription(
                "cluster", "Returns 200 if the replicas keep a majority without this node, else 503.",
                RouteInput.Switch("wait", "Do not answer while the majority depends on this node. Then answer after 3 s."))
            { Answer = typeof(NodeJson.Readiness), OtherAnswers = [(503, typeof(NodeJson.Readiness))] });
    }

    private static async Task CaughtUpAsync(HttpContext http)
    {
        var notReady = await HealthRoutes.ReasonsAsync(http.RequestServices);
        var obstacle = notReady.Count > 0 ? notReady[0] : http.RequestServices.GetRequiredService<RestartHealth>().WhyBehind();
        await AnswerAsync(http, obstacle);
    }

    private static async Task MayStopAsync(HttpContext http, RestartHealth health)
    {
        var waits = QuerySwitch.Of(http.Request.Query["wait"])
            ?? throw RefusedRequestException.BadRequest($"wait must be true or false; it is '{http.Request.Query["wait"]}'.");
        var verdict = waits ? await WaitAsync(http, health) : health.CheckStop();
        await AnswerAsync(http, verdict.Objection);
    }

    private static async Task<StopVerdict> WaitAsync(HttpContext http, RestartHealth health)
    {
        var stopping = http.RequestServices.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var verdict = health.CheckStop();
        if (verdict.IsWorthWaiting)
            LogWait(http.RequestServices.GetRequiredService<ILogger<RestartHealth>>(), verdict.Objection);

        while (verdict.IsWorthWaiting && !stopping.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, http.RequestAborted);
            verdict = health.CheckStop();
        }

        await Task.Delay(StopDelay, http.RequestAborted);
        return verdict;
    }

    private static Task AnswerAsync(HttpContext http, string? obstacle) => obstacle is null
        ? NodeJson.WriteAsync(http, StatusCodes.Status200OK, new NodeJson.Readiness(true, []))
        : NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new NodeJson.Readiness(false, [obstacle]));

    [LoggerMessage(Level = LogLevel.Warning, Message = "This node may not stop yet. {Objection}")]
    private static partial void LogWait(ILogger log, string? objection);
}
