using System.Globalization;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Management.Overview;
using ActorDist.Node.Capabilities.Registers;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Scaling requests over HTTP.</summary>
internal static class RequestRoutes
{
    /// <summary>The maximum number of executed requests per page.</summary>
    public const int MaxPage = 1000;

    private const int MaxBodySize = 4096;
    private const string Prefix = "/v1/requests/";
    private const string HedgeHeader = "Hedged-Attempt";

    /// <summary>Maps /v1/requests and /v1/groups.</summary>
    public static void MapRequestRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapPut(Prefix + "{requestId}", RefusedRequestException.Answered<IScalingRequests>(routes.ServiceProvider, SubmitAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "requests", "Executes a scaling request once. Repeating the ID returns the same result.",
                RouteInput.Header(HedgeHeader, "true if another node has left this request unanswered. This node then runs it itself."))
            {
                Body = typeof(NodeJson.SubmitBody),
                Answer = typeof(NodeJson.RequestBody),
                Refusals = [409, 413],
            });
        routes.MapGet(Prefix + "{requestId}", RefusedRequestException.Answered<IScalingRequests>(routes.ServiceProvider, ShowAsync))
            .WithMetadata(new RouteDescription(
                "requests", "Returns the outcome of a request.")
            { Answer = typeof(NodeJson.RequestBody), Refusals = [404] });
        routes.MapGet("/v1/requests", ListAsync)
            .WithMetadata(new RouteDescription(
                "requests", "Lists executed requests, ordered by ID.",
                RouteInput.Query("after", "Start after this ID."),
                RouteInput.Whole("limit", $"The page size, 1 to {MaxPage}."))
            {
                Answer = typeof(NodeJson.EffectsBody),
            });
        routes.MapGet("/v1/groups", GroupsAsync)
            .WithMetadata(new RouteDescription(
                "requests", "Lists the number and the sum of the requests that each group has applied.")
            { Answer = typeof(NodeJson.GroupsBody) });
    }

    private static async Task SubmitAsync(HttpContext http, IScalingRequests requests)
    {
        NodeJson.SubmitBody? body;
        try
        {
            body = await RequestBody.ReadJsonAsync(
                http.Request, NodeJsonContext.Default.SubmitBody, MaxBodySize, """{"groupId": "web", "change": 2}""");
        }
        catch (RefusedRequestException refused) when (refused.Status == StatusCodes.Status413PayloadTooLarge)
        {
            await NodeJson.WriteErrorAsync(http, refused.Status, refused.Message);
            return;
        }
        catch (RefusedRequestException refused)
        {
            await WriteAsync(http, new Reply(RequestId(http), Outcome.Failed, Cause: FailureCause.Invalid, Error: refused.Message));
            return;
        }

        var reply = body is null
            ? new Reply(RequestId(http), Outcome.Failed, Cause: FailureCause.Invalid, Error: "The body is missing.")
            : await RunAsync(http, requests, new ScalingRequest(RequestId(http), body.GroupId, body.Change));

        // Lets a client send the shard's next request straight to its owner.
        var namesOwner = reply.Owner.Length > 0 && !reply.BypassedOwner;
        if (namesOwner && ShardCount(http) is var shards and > 0 && http.RequestServices.GetService<NodeEventLog>() is { } log)
            http.Response.Headers["Shard-Hint"] = $"{shards} {Uri.EscapeDataString(reply.Owner)} {Uri.EscapeDataString(log.Node)}";
        RegisterHeaders.MarkReplay(http.Response, reply.IsReplay);
        await WriteAsync(http, reply);
    }

    private static Task<Reply> RunAsync(HttpContext http, IScalingRequests requests, ScalingRequest request)
    {
        var isHedge = QuerySwitch.Of(http.Request.Headers[HedgeHeader])
            ?? throw RefusedRequestException.BadRequest($"{HedgeHeader} must be true or false.");
        if (isHedge && requests is ScalingRequestClient client)
            return client.SubmitAsync(request, isHedge, http.RequestAborted);

        return requests.SubmitAsync(request, http.RequestAborted);
    }

    private static int ShardCount(HttpContext http) =>
        http.RequestServices.GetService<ClusterOverview>()?.ShardCounts.GetValueOrDefault(ScalingRequestRegistration.TypeName) ?? 0;

    private static async Task ShowAsync(HttpContext http, IScalingRequests requests)
    {
        var id = RequestId(http);
        var shard = ShardCount(http) is var shards and > 0 ? new ScalingRequestExtractor(shards).ShardId(id, messageHint: null) : null;
        await WriteAsync(http, await requests.ShowAsync(id, http.RequestAborted), shard);
    }

    private static async Task ListAsync(HttpContext http)
    {
        var limitText = http.Request.Query["limit"].ToString();
        var limit = MaxPage;
        if (limitText.Length > 0
            && (!int.TryParse(limitText, CultureInfo.InvariantCulture, out limit) || limit is < 1 or > MaxPage))
        {
            await NodeJson.WriteErrorAsync(
                http, StatusCodes.Status400BadRequest, $"limit must be from 1 to {MaxPage}; it is '{limitText}'.");
            return;
        }

        var after = http.Request.Query["after"].ToString();
        if (after.Length > 0 && ScalingRequest.ValidateId("after", after) is { } error)
        {
            await NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, error);
            return;
        }

        await WriteReadAsync(http, () => Store(http).ListAsync(after, limit), page => new NodeJson.EffectsBody(
            [.. page.Effects.Select(e => new NodeJson.EffectBody(e.RequestId, e.GroupId, e.Change))], page.Next));
    }

    private static Task GroupsAsync(HttpContext http) =>
        WriteReadAsync(http, http.RequestServices.GetRequiredService<GroupCapacities>().ListAsync, groups => new NodeJson.GroupsBody(
            [.. groups.Select(group => new NodeJson.GroupBody(group.Name, group.Totals.Capacity, group.Totals.Requests, group.Group))]));

    /// <summary>Responds with the result of a quorum read, or with 503 if there is no quorum.</summary>
    private static async Task WriteReadAsync<TRead, TBody>(HttpContext http, Func<Task<TRead>> read, Func<TRead, TBody> body)
    {
        TRead known;
        try
        {
            known = await read();
        }
        catch (QuorumUnavailableException e)
        {
            await NodeJson.WriteErrorAsync(http, StatusCodes.Status503ServiceUnavailable, e.Message);
            return;
        }

        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, body(known));
    }

    private static Task WriteAsync(HttpContext http, Reply reply, string? shard = null) => NodeJson.WriteAsync(
        http,
        (reply.Outcome, reply.Cause) switch
        {
            (Outcome.Executed, _) => StatusCodes.Status200OK,
            (Outcome.Absent, _) => StatusCodes.Status404NotFound,
            (Outcome.Failed, FailureCause.Invalid) => StatusCodes.Status400BadRequest,
            (Outcome.Failed, FailureCause.Conflict) => StatusCodes.Status409Conflict,
            _ => StatusCodes.Status503ServiceUnavailable,
        },
        new NodeJson.RequestBody(
            reply.RequestId,
            reply.Outcome.ToString().ToLowerInvariant(),
            reply.Effect?.GroupId,
            reply.Effect?.Change,
            reply.Owner.Length > 0 ? reply.Owner : null,
            reply.Error.Length > 0 ? reply.Error : null)
        { Shard = shard, BypassedOwner = reply.BypassedOwner ? true : null });

    private static string RequestId(HttpContext http) => RegisterName.Of(http, "requestId", Prefix);

    private static IEffectStore Store(HttpContext http) => http.RequestServices.GetRequiredService<IEffectStore>();
}
