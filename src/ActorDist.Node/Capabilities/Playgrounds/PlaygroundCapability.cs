using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Playgrounds;

/// <summary>Serves the dashboard's Playground view. A request replays all its moves, so the node keeps no state and any move can be undone.</summary>
internal sealed class PlaygroundCapability : Capability
{
    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes
        .MapGet("/v1/playground", RefusedRequestException.Answered<IServiceProvider>(routes.ServiceProvider, (http, _) => NodeJson.WriteAsync(
            http,
            StatusCodes.Status200OK,
            Playground.Replay(
                $"{http.Request.Query["protocol"]}",
                $"{http.Request.Query["moves"]}".Split(',', StringSplitOptions.RemoveEmptyEntries),
                $"{http.Request.Query["r"]}",
                $"{http.Request.Query["w"]}"))))
        .WithMetadata(new RouteDescription(
            "cluster", "Replays moves on three in-memory replicas. It does not touch the cluster.",
            RouteInput.Query("protocol", "quorum (the default) or consensus."),
            RouteInput.Whole("r", "The replies that a quorum read needs, 1 to 3. The default is 2."),
            RouteInput.Whole("w", "The replies that a quorum write needs, 1 to 3. The default is 2."),
            RouteInput.Query("moves", "Comma-separated, as in deliver.1,drop.2,duplicate.3,crash.n1,restart.n1,timer.n1,write.n2,read.n3."))
        {
            Answer = typeof(PlaygroundBody),
        });
}
