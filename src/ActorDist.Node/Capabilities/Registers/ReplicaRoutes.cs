using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Registers;

/// <summary>The HTTP routes that show and change the replica set.</summary>
internal static class ReplicaRoutes
{
    private const int MaxChangeBody = 4096;
    private const string Example = """{"add": ["n4"], "remove": ["n2"]}""";

    /// <summary>Maps /v1/replicas and /v1/registers/{key}/replicas.</summary>
    public static void MapReplicaRoutes(this IEndpointRouteBuilder routes)
    {
        var lifetime = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>();
        routes.MapGet("/v1/replicas", Serve(ShowAsync))
            .WithMetadata(new RouteDescription(
                "replicas", "Returns the replica set and each node's status.")
            { Answer = typeof(RegisterJson.ReplicasBody) });
        routes.MapPost("/v1/replicas", Serve((http, replicas) => ChangeAsync(http, replicas, lifetime.ApplicationStopping)))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "replicas", "Adds and removes replicas. Returns when the change is complete.", RouteInput.IdempotencyKey)
            {
                Body = typeof(RegisterJson.ChangeBody),
                Answer = typeof(RegisterJson.ReplicasBody),
                Refusals = [409],
            });
        routes.MapGet(RegisterName.Prefix + "{key}/replicas", Serve(InspectAsync))
            .WithMetadata(new RouteDescription(
                "replicas", "Returns each replica's state of a register.")
            { Answer = typeof(RegisterJson.InspectionsBody) });

        RequestDelegate Serve(Func<HttpContext, IReplicas, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static Task ShowAsync(HttpContext http, IReplicas replicas) => WriteAsync(http, replicas, replicas.View);

    private static async Task ChangeAsync(HttpContext http, IReplicas replicas, CancellationToken stopping)
    {
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.ChangeBody, MaxChangeBody, Example);
        var change = new ReplicaChange(Names("add", body?.Add), Names("remove", body?.Remove)) { Force = body?.Force ?? false };
        var isNamed = change.Add.Count + change.Remove.Count > 0;
        if (isNamed == (body?.Cancel ?? false))
        {
            throw RefusedRequestException.BadRequest(
                $$"""The body must name nodes to add or to remove, {{Example}}, or cancel the running change, {"cancel": true}.""");
        }

        if (!isNamed)
            change = ReplicaChange.Cancel;

        // Shutdown must not wait for a client that is waiting for a long data copy.
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, stopping);
        try
        {
            await WriteAsync(http, replicas, await replicas.ChangeAsync(change, progress: null, watching.Token));
        }
        catch (ReplicaChangeException e)
        {
            await NodeJson.WriteErrorAsync(http, StatusCodes.Status409Conflict, e.Message);
        }
        catch (OperationCanceledException) when (watching.IsCancellationRequested)
        {
            await NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new RegisterJson.NotDoneBody(
                "unknown", "The node is leaving. Send the same change to another node, with a new key if it had one."));
        }
    }

    private static async Task InspectAsync(HttpContext http, IReplicas replicas)
    {
        var name = RegisterName.Of(http);
        var inspections = await replicas.InspectAsync(new RegisterKey(RegisterStateMachine.KindName, name));
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new RegisterJson.InspectionsBody(name, inspections));
    }

    private static async Task WriteAsync(HttpContext http, IReplicas replicas, ReplicasView view)
    {
        var reports = await replicas.SurveyAsync();
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new RegisterJson.ReplicasBody(
            view.Cluster,
            view.Configuration.Epoch,
            // A node whose disk is being replaced appears twice in a joint configuration.
            [.. view.Configuration.Members.Select(member => member.Name).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)],
            view.Configuration.IsJoint,
            view.WaitingFor,
            [.. reports.Select(report => new RegisterJson.ReportBody(
                report.Node,
                report.Replica,
                report.Cluster,
                report.Epoch,
                report.Configuration,
                report.IsMember,
                report.Copied,
                report.CopyDone,
                report.BusyRegisters,
                report.LastQuorumContact is { } contact ? RegisterAnswer.Milliseconds(contact) : null))])
        {
            PassedOver = HttpMethods.IsPost(http.Request.Method) ? view.PassedOver : null,
        });
    }

    private static IReadOnlyList<string> Names(string field, IReadOnlyList<string>? names)
    {
        if (names is null)
        {
            return [];
        }

        if (names.Any(string.IsNullOrWhiteSpace))
        {
            throw RefusedRequestException.BadRequest($"{field} contains an empty name. Use node names such as n4.");
        }

        return names.Distinct(StringComparer.Ordinal).Count() == names.Count
            ? names
            : throw RefusedRequestException.BadRequest($"{field} names a node twice.");
    }
}
