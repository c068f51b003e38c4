using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Palettes;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;
using Microsoft.Extensions.Primitives;

namespace ActorDist.Node.Capabilities.Crdts;

/// <summary>The HTTP API for CRDTs.</summary>
internal static class CrdtRoutes
{
    private const int MaxBody = 1024 * 1024;
    private const string Prefix = "/v1/crdts";
    private const string Route = Prefix + "/{type}/{name}";
    private const string Example = """{"act": "add", "element": "milk"}""";

    internal static RouteInput WriteLevel => RouteInput.Query(
        "w", "The replicas that must sync the update before the reply. The default is majority.", "local", "majority", "all");

    /// <summary>A key needs a majority, so a caller that asks for the local level declines it.</summary>
    private static readonly RepeatRule UpdateRepeats =
        RepeatRule.NeedsKeyFor("Unless w is local, each of inc, dec, transfer and edit", NeedsKeyAsync) with
        {
            IsDeclinedBy = static request => request.Query["w"] is ["local"],
        };

    /// <summary>Maps the routes under /v1/crdts.</summary>
    public static void MapCrdtRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Prefix, Serve(async (http, crdts) => await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new CrdtJson.NamesBody(
            [.. (await crdts.ListAsync(http.RequestAborted)).Select(name => new CrdtJson.NameBody(name.Name, name.Type.Name))])))).WithMetadata(new RouteDescription(
                "crdts", "Lists the CRDTs known to this node.")
            { Answer = typeof(CrdtJson.NamesBody) });
        routes.MapGet(Prefix + "/types", Serve((http, _) => NodeJson.WriteAsync(http, StatusCodes.Status200OK, new CrdtJson.TypesBody(
            [.. CrdtTypes.All.Select(type => new CrdtJson.TypeBody(type.Name, type.Acts, type.Description, type.Family.ToString().ToLowerInvariant()))])))).WithMetadata(new RouteDescription(
                "crdts", "Lists the CRDT types and their operations.")
            { Answer = typeof(CrdtJson.TypesBody) });
        routes.MapGet(Route, Serve(GetAsync)).WithMetadata(new RouteDescription(
                "crdts", "Returns the value of a CRDT.",
                RouteInput.Query("r", "The replicas to read from. The default is majority.", "local", "majority", "all"),
                RouteInput.Switch("raw", "Also returns this node's internal state of the CRDT."))
        {
            Answer = typeof(CrdtJson.CrdtBody),
            Refusals = [404, 409],
        });
        routes.MapPut(Route, Serve((http, crdts) => ChangeAsync(http, crdts, crdts.CreateAsync)))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "crdts", "Creates an empty CRDT.",
                WriteLevel,
                RouteInput.IdempotencyKey)
            {
                Status = 204,
                Refusals = [404, 409],
            });
        routes.MapPost(Route, Serve(async (http, crdts) =>
        {
            var body = await ReadUpdateAsync(http.Request);
            var change = new CrdtChange(body.Act)
            {
                By = body.By,
                Element = body.Element,
                Value = body.Value,
                From = body.From,
                To = body.To,
                Index = body.Index,
                Delete = body.Delete,
                Insert = body.Insert,
                Path = body.Path,
                Field = body.Field,
            };
            await ChangeAsync(http, crdts, (name, level, cancellation) => crdts.ChangeAsync(name, change, level, cancellation));
        })).WithMetadata(UpdateRepeats, new RouteDescription(
                "crdts", "Applies an operation to a CRDT.", WriteLevel,
                RouteInput.IdempotencyKey)
        {
            Body = typeof(CrdtJson.ChangeCrdtBody),
            Status = 204,
            Refusals = [404, 409, 413],
        });
        routes.MapDelete(Route, Serve((http, crdts) => ChangeAsync(http, crdts, crdts.DeleteAsync)))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "crdts", "Deletes a CRDT permanently.",
                WriteLevel,
                RouteInput.IdempotencyKey)
            {
                Status = 204,
                Refusals = [404, 409],
            });
        var stopping = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        routes.MapGet(Route + "/changes", Serve((http, crdts) => WatchAsync(http, crdts, stopping))).WithMetadata(new RouteDescription(
                "crdts", "Streams the value of a CRDT after each change, with the origin of the change. It ends with the event deleted.",
                RouteInput.Query(
                    "after",
                    "The ID of the last message received. The resumed stream shows nothing older, or first sends the event behind."),
                RouteInput.Header(ServerSentEvents.ResumeHeader, "Same as after. Browsers send it when they reconnect."))
        {
            Answer = typeof(CrdtJson.CrdtBody),
            OtherAnswers = [(200, typeof(CrdtJson.DeletedCrdtBody)), (204, null)],
            IsStream = true,
            Refusals = [404, 409],
        });

        RequestDelegate Serve(Func<HttpContext, ICrdts, Task> serve) => RefusedRequestException.Answered<ICrdts>(
            routes.ServiceProvider, (http, crdts) => CrdtRefusals.AnsweredAsync(() => serve(http, crdts)));
    }

    private static async ValueTask<CrdtJson.ChangeCrdtBody> ReadUpdateAsync(HttpRequest request)
    {
        return await RequestBody.ReadJsonAsync(request, NodeJsonContext.Default.ChangeCrdtBody, MaxBody, Example)
            ?? throw RefusedRequestException.BadRequest($"The body is empty. Send an operation such as {Example}.");
    }

    private static async ValueTask<bool> NeedsKeyAsync(HttpRequest request)
    {
        var update = await RequiredKeys.PeekAsync(request, MaxBody, ReadUpdateAsync);
        return KeyedCrdtChanges.NeedsKey(update.Act);
    }

    private static async Task GetAsync(HttpContext http, ICrdts crdts)
    {
        var (isRaw, level) = (IsRaw(http.Request.Query["raw"]), Level(http, "r"));
        var view = await crdts.ReadAsync(NameOf(http), TypeOf(http), level, http.RequestAborted);
        var name = view.Name;
        var raw = isRaw ? await crdts.GetRawAsync(name, http.RequestAborted) : null;
        await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new CrdtJson.CrdtBody(name.Name, name.Type.Name, view.Value, raw));
    }

    private static async Task ChangeAsync(HttpContext http, ICrdts crdts, Func<CrdtName, CrdtLevel, CancellationToken, Task<CrdtOutcome>> change)
    {
        var level = Level(http, "w");
        CrdtName name;
        try
        {
            name = await crdts.FindAsync(NameOf(http), TypeOf(http), level, http.RequestAborted);
        }
        catch (CrdtUnansweredException unanswered)
        {
            await WriteNotDoneAsync(http, unanswered.ToFailedUpdate());
            return;
        }

        // A client disconnect must not cancel the update. Only the wait is cancelled, so that it cannot outlive the actor system.
        var outcome = await change(name, level, CancellationToken.None).WaitAsync(http.RequestAborted);
        if (outcome.Kind == OutcomeKind.Done)
            http.Response.StatusCode = StatusCodes.Status204NoContent;
        else
            await WriteNotDoneAsync(http, outcome);
    }

    private static async Task WatchAsync(HttpContext http, ICrdts crdts, CancellationToken stopping)
    {
        var seen = CrdtStream.Seen(http.Request);
        var name = await crdts.FindAsync(NameOf(http), TypeOf(http), http.RequestAborted);
        if (await ResumableWatch.HasEndedAsync(crdts, name, seen, http.RequestAborted))
        {
            // A browser reconnects to a stream that has ended until it gets this status.
            http.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        // Try the watch first, so that a node that cannot serve this type can return an error before the stream sends its 200.
        if (name.Type.Family == CrdtFamily.Operation)
            await crdts.WatchAsync(name, http.RequestAborted).AnyAsync(http.RequestAborted);
        try
        {
            var messages = ResumableWatch.FollowAsync(crdts, name, seen, CancellationToken.None);
            await ServerSentEvents.ServeAsync(http, messages, CrdtStream.Write, stopping);
        }
        catch (CrdtUnansweredException) when (http.Response.HasStarted)
        {
            // This node is stopping or has left the replica set. The client resumes on another.
            http.Abort();
        }
    }

    private static string NameOf(HttpContext http) => (string)http.Request.RouteValues["name"]!;

    private static string TypeOf(HttpContext http) => (string)http.Request.RouteValues["type"]!;

    /// <summary>A bare <c>?raw</c> means true.</summary>
    private static bool IsRaw(StringValues raw) => raw is [""]
        || (QuerySwitch.Of(raw) ?? throw RefusedRequestException.BadRequest($"raw must be true or false; it is '{raw}'."));

    internal static CrdtLevel Level(HttpContext http, string query) =>
        RefusedRequestException.Naming(query, () => CrdtLevels.Parse(http.Request.Query[query]));

    private static Task WriteNotDoneAsync(HttpContext http, CrdtOutcome outcome) => NodeJson.WriteAsync(
        http,
        StatusCodes.Status503ServiceUnavailable,
        new CrdtJson.CrdtNotDoneBody(NameOf(http), TypeOf(http), outcome.Kind.ToString().ToLowerInvariant(), outcome.Error));
}
