using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts.Palettes;
using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Cluster.Tracing;
using ActorDist.Management.Commands;
using ActorDist.Node.Gates;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;
using Akka.Actor;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Events;

/// <summary>Runs a pbm command with <c>--trace</c> for the dashboard and the lab.</summary>
internal static class TraceRoutes
{
    private const int MaxBodyBytes = 16 * 1024;
    private const string Example = """{"command":["quorum","put","-k","cart/alice","-v","milk"]}""";

    /// <summary>Knows the traced commands that can use the request's key.</summary>
    private static readonly CommandParser KeyedCommands = new(RegisterPalette.Definition, CrdtPalette.Definition);

    private static readonly RepeatRule Repeats = RepeatRule.NeedsKeyFor("A command for which pbm would generate a key", NeedsKeyAsync);

    public static void MapTraceRoutes(this IEndpointRouteBuilder routes) => routes
        .MapPost("/v1/traces", RefusedRequestException.Answered<ActorRegistry>(routes.ServiceProvider, ServeAsync))
        .WithMetadata(Repeats, new RouteDescription(
            "cluster", "Runs a pbm command that accepts --trace, and returns its reply and its messages.", RouteInput.IdempotencyKey)
        {
            Body = typeof(TraceCommandBody),
            Answer = typeof(TracedBody),
        });

    private static async Task ServeAsync(HttpContext http, ActorRegistry registry)
    {
        var key = RegisterHeaders.IdempotencyKey(http.Request);

        // Allow only the data palettes, because the HTTP token must not unlock pbm's administration. --trace goes before the arguments, so
        // that no switch can take it as its value.
        var body = await ReadAsync(http.Request);
        if (body?.Command is not [("autoscale" or "register" or "quorum" or "crdt") and var palette, var name, .. var arguments])
            throw RefusedRequestException.BadRequest($"command must be the words of an autoscale, register, quorum or crdt command, as in {Example}");
        if (IdempotentRequests.MayBeRetry(http.Request) && !UsesKey(body.Command))
        {
            throw RefusedRequestException.BadRequest(
                "This command does not use the header Idempotency-Key. Use its --id, if it has one. Nothing was done.");
        }

        var sink = new LastResponse();
        var host = await registry.GetAsync<CommandHost>(http.RequestAborted);
        var session = (await host.Ask<CommandHostProtocol.Connected>(new CommandHostProtocol.Connect("http", sink), CancellationToken.None)).Session;
        try
        {
            session.Tell(new CommandHostProtocol.Run(1, [palette, name, "--trace", .. arguments]) { OfferedKey = key });
            var response = await sink.Task.WaitAsync(http.RequestAborted);
            if (response.Data is not JsonObject data)
            {
                throw new RefusedRequestException(
                    response switch
                    {
                        ErroredCommandResponse { IsUsage: true } => StatusCodes.Status400BadRequest,
                        ErroredCommandResponse { Fault: CommandFault.Refused } => StatusCodes.Status503ServiceUnavailable,
                        { Msg: HttpGate.AwaitingRestore or HttpGate.InSecondCluster or AdmissionControl.Rejection } =>
                            StatusCodes.Status503ServiceUnavailable,
                        _ => StatusCodes.Status504GatewayTimeout,
                    },
                    response.Msg);
            }

            var trace = data["trace"].Deserialize<OperationTrace>(JsonSerializerOptions.Web)!;
            var traced = new TracedBody(!response.IsError, (string)data["reply"]!, trace) { Display = (string)data["display"]! };
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, traced);
        }
        finally
        {
            session.Tell(CommandHostProtocol.Disconnect.Instance);
        }
    }

    private static ValueTask<TraceCommandBody?> ReadAsync(HttpRequest request) =>
        RequestBody.ReadJsonAsync(request, NodeJsonContext.Default.TraceCommandBody, MaxBodyBytes, Example);

    private static async ValueTask<bool> NeedsKeyAsync(HttpRequest request) =>
        await RequiredKeys.PeekAsync(request, MaxBodyBytes, ReadAsync) is { Command: { } words } && UsesKey(words);

    private static bool UsesKey(IReadOnlyList<string> words)
    {
        if (!KeyedCommands.TryParse(words, out _, out var command, out _))
            return false;

        var arguments = new CommandArguments(command);
        var isLocal = arguments.Takes("level") && arguments.ArgumentValue("level") is "local";
        return !isLocal && command.Definition.Arguments.Any(argument => argument.IsGeneratedKey && !arguments.Has(argument.Name));
    }

    private sealed class LastResponse() : TaskCompletionSource<CommandResponse>(TaskCreationOptions.RunContinuationsAsynchronously), ICommandSink
    {
        public void Deliver(long id, CommandResponse response) => TrySetResult(response);

        public void Closed() => TrySetResult(new ErroredCommandResponse("This node is shutting down. The command may have run."));
    }
}
