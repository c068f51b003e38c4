using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Node.Capabilities.Registers;
using ActorDist.Node.Gates;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Recipes;

/// <summary>Recipes over HTTP: sessions, commands that may wait, and watches by long polls.</summary>
internal static class RecipeRoutes
{
    /// <summary>The maximum wait of one call. To queue for longer, send the command without a wait and watch the recipe's state.</summary>
    public const int MaxWaitMs = 60_000;

    /// <summary>Fits the largest command, even if JSON needs six bytes for each of its bytes.</summary>
    private const int MaxBody = 8 * RecipeLimits.MaxCommandBytes;

    private const string Prefix = "/v1/recipes/";

    /// <summary>The operations available to clients. The others are internal to the cluster.</summary>
    private static readonly Dictionary<string, RecipeOperation> Operations = new(StringComparer.Ordinal)
    {
        ["acquire"] = RecipeOperation.Acquire,
        ["release"] = RecipeOperation.Release,
        ["proclaim"] = RecipeOperation.Proclaim,
        ["join"] = RecipeOperation.Join,
        ["leave"] = RecipeOperation.Leave,
        ["add"] = RecipeOperation.Add,
        ["set"] = RecipeOperation.Set,
        ["lift"] = RecipeOperation.Lift,
        ["put"] = RecipeOperation.Put,
        ["take"] = RecipeOperation.Take,
        ["ack"] = RecipeOperation.Acknowledge,
        ["reject"] = RecipeOperation.Reject,
        ["requeue"] = RecipeOperation.Requeue,
        ["drop"] = RecipeOperation.Drop,
        ["revoke"] = RecipeOperation.Revoke,
        ["wait"] = RecipeOperation.Get,
    };

    private static readonly RepeatRule CommandRepeats = RepeatRule.NeedsKeyFor(
        "An add, a take, a put into a queue, a re-entrant acquire, or the release of a re-entered grant", NeedsKeyAsync);

    /// <summary>Maps /v1/recipes.</summary>
    public static void MapRecipeRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapPost(Prefix + "sessions", Serve(OpenAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "recipes", "Opens a session, which must be renewed within its lease.", RouteInput.IdempotencyKey)
        {
            Body = typeof(RecipeJson.OpenBody),
            Answer = typeof(RecipeJson.SessionBody),
            Status = 201,
            Refusals = [409, 507],
        });
        routes.MapPost(Prefix + "sessions/renew", Serve(RenewAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "recipes", "Renews sessions and reports those that have ended.")
        {
            Body = typeof(RecipeJson.RenewBody),
            Answer = typeof(RecipeJson.RenewedBody),
        });
        routes.MapDelete(Prefix + "sessions/{session}", Serve(CloseAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "recipes", "Closes a session and releases everything that it holds.")
        { Answer = typeof(System.Text.Json.Nodes.JsonObject), Refusals = [404, 410] });
        routes.MapGet(Prefix + "{kind}/{name}", Serve(ShowAsync)).WithMetadata(new RouteDescription(
                "recipes", "Returns a recipe's state. With after, waits for a newer version and returns 304 on timeout.",
                RouteInput.Whole("after", "The last version that the client has seen, or -1 for none."),
                RouteInput.Whole("waitMs", $"With after, the milliseconds to wait for a newer version, up to {MaxWaitMs}."))
        {
            Answer = typeof(System.Text.Json.Nodes.JsonObject),
            OtherAnswers = [(304, null)],
        });
        routes.MapPost(Prefix + "{kind}/{name}/{operation}", Serve(ExecuteAsync)).WithMetadata(CommandRepeats, new RouteDescription(
                "recipes", "Executes a command, such as lock/deploy/acquire. With waitMs it waits in line. On timeout it leaves the line "
                    + "unless keepPlace is true.",
                RouteInput.IdempotencyKey)
        {
            Body = typeof(RecipeJson.CommandBody),
            Answer = typeof(System.Text.Json.Nodes.JsonObject),
            Refusals = [404, 409, 410, 412, 507],
            OtherAnswers = [(202, typeof(JsonObject))],
        });

        RequestDelegate Serve(Func<HttpContext, IRecipes, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static async Task OpenAsync(HttpContext http, IRecipes recipes)
    {
        var body = await RequestBody.ReadJsonAsync(
            http.Request, NodeJsonContext.Default.OpenBody, MaxBody, """{"leaseMs": 30000, "owner": "me"} or empty""");
        var lease = body?.LeaseMs is { } milliseconds
            ? TimeSpan.FromMilliseconds(Math.Clamp(milliseconds, 0, int.MaxValue))
            : http.RequestServices.GetRequiredService<RecipeSettings>().DefaultLease;
        var (session, result) = RegisterHeaders.IdempotencyKey(http.Request) is { } key
            ? await recipes.OpenOnceAsync(lease, body?.Owner ?? "", key, http.RequestServices.GetRequiredService<NamedEffects>())
            : await recipes.OpenAsync(lease, body?.Owner ?? "");
        RegisterHeaders.MarkReplay(http.Response, result.IsReplay);
        if (session is { } id)
            await NodeJson.WriteAsync(http, StatusCodes.Status201Created, new RecipeJson.SessionBody($"{id}", (long)lease.TotalMilliseconds));
        else
            await AnswerAsync(http, SessionMachine.KindName, "", RecipeOperation.Open, result, session: null);
    }

    private static async Task RenewAsync(HttpContext http, IRecipes recipes)
    {
        const string Example = """{"sessions": ["n1-1-1.7"]}""";
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.RenewBody, MaxBody, Example)
            ?? throw RefusedRequestException.BadRequest($"The body must be {Example}; it is empty.");
        if (body.Sessions.Count is 0 or > RecipeLimits.MaxRenewals)
        {
            throw RefusedRequestException.BadRequest(
                $"sessions must have 1 to {RecipeLimits.MaxRenewals} entries; it has {body.Sessions.Count}.");
        }

        var (lost, result) = await recipes.RenewAsync([.. body.Sessions.Select(SessionId.Parse)]);
        if (result.IsOk)
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new RecipeJson.RenewedBody([.. lost.Select(id => $"{id}")]));
        else
            await AnswerAsync(http, SessionMachine.KindName, "", RecipeOperation.Renew, result, session: null);
    }

    private static async Task CloseAsync(HttpContext http, IRecipes recipes)
    {
        var session = SessionId.Parse((string)http.Request.RouteValues["session"]!);
        await AnswerAsync(http, SessionMachine.KindName, session.Group, RecipeOperation.Close, await recipes.CloseAsync(session), $"{session}");
    }

    private static async Task ExecuteAsync(HttpContext http, IRecipes recipes)
    {
        var (kind, name) = Key(http);
        var word = (string)http.Request.RouteValues["operation"]!;
        if (!Operations.TryGetValue(word, out var operation) || string.Equals(kind, SessionMachine.KindName, StringComparison.Ordinal)
            || operation == RecipeOperation.Get && !string.Equals(kind, BarrierMachine.KindName, StringComparison.Ordinal))
        {
            throw RefusedRequestException.BadRequest(
                $"'{kind}' has no operation '{word}'. The operations are {string.Join(", ", Operations.Keys)}.");
        }

        var id = RegisterHeaders.IdempotencyKey(http.Request);
        var body = await ReadCommandAsync(http.Request);
        var wait = Wait(body.WaitMs);
        if (wait > TimeSpan.Zero)
            HttpGate.ReleasePermit(http);
        var command = new RecipeCommand(operation)
        {
            Session = body.Session,
            Name = body.Name,
            Number = body.Number,
            Limit = body.Limit,
            Token = body.Token,
            Reentrant = body.Reentrant,
            NoWait = body.NoWait,
            Data = Encoding.UTF8.GetBytes(body.Value),
            Items = body.Items ?? [],
        };
        try
        {
            var result = body.KeepPlace ? await recipes.QueueAsync(kind, name, command, id, wait, http.RequestAborted)
                : wait == TimeSpan.Zero ? await recipes.ExecuteAsync(kind, name, command, id)
                : await recipes.ExecuteAsync(kind, name, command, id, wait, http.RequestAborted);
            RegisterHeaders.MarkReplay(http.Response, result.IsReplay);
            await AnswerAsync(http, kind, name, operation, result, body.Session);
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected.
        }
    }

    private static async ValueTask<RecipeJson.CommandBody> ReadCommandAsync(HttpRequest request)
    {
        const string Example = """{"session": "n1-1-1.7", "waitMs": 10000}""";
        return await RequestBody.ReadJsonAsync(request, NodeJsonContext.Default.CommandBody, MaxBody, Example)
            ?? new RecipeJson.CommandBody();
    }

    private static async ValueTask<bool> NeedsKeyAsync(HttpRequest request)
    {
        var http = request.HttpContext;
        var (kind, name) = Key(http);
        switch (request.RouteValues["operation"])
        {
            case "add" or "take":
                return true;
            case "put":
                return kind is QueueMachine.KindName or WorkQueueMachine.KindName;
            case "acquire":
                return (await RequiredKeys.PeekAsync(request, MaxBody, ReadCommandAsync)).Reentrant;
            case "release" when RecipeMachines.Of(kind) is GrantMachine:
                var release = await RequiredKeys.PeekAsync(request, MaxBody, ReadCommandAsync);
                return await IsReenteredAsync(http.RequestServices.GetRequiredService<IRecipes>(), kind, name, release);
            default:
                return false;
        }
    }

    /// <summary>Each release of a re-entered grant gives up one level, so a repeat would free the lock too early.</summary>
    private static async Task<bool> IsReenteredAsync(IRecipes recipes, string kind, string name, RecipeJson.CommandBody release)
    {
        var shown = await recipes.ExecuteAsync(kind, name, new RecipeCommand(RecipeOperation.Get));
        if (shown.Outcome != OutcomeKind.Done)
            throw new QuorumUnavailableException($"Nothing was released: {shown.Error}.");

        var holders = RecipeMachine<GrantState>.StateOf(shown.Reply.Data).Holders;
        return holders.Any(holder => holder.Depth > 1 && holder.Is(release.Session, release.Name));
    }

    private static async Task ShowAsync(HttpContext http, IRecipes recipes)
    {
        var (kind, name) = Key(http);
        var query = http.Request.Query;
        var wait = Wait(query.ContainsKey("waitMs") ? Number(http, "waitMs", 0) : 0);
        if (!query.ContainsKey("after"))
        {
            var shown = await recipes.ExecuteAsync(kind, name, new RecipeCommand(RecipeOperation.Get));
            await AnswerAsync(http, kind, name, RecipeOperation.Get, shown, session: null);
            return;
        }

        var after = Number(http, "after", -1);
        HttpGate.ReleasePermit(http);
        try
        {
            var change = await recipes.WatchAsync(kind, name, after, wait, http.RequestAborted);
            if (change is null)
            {
                http.Response.StatusCode = StatusCodes.Status304NotModified;
                return;
            }

            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, new JsonObject
            {
                ["key"] = $"{kind}/{name}",
                ["version"] = change.Version,
                ["exists"] = change.Exists,
                ["state"] = RecipeView.Of(kind, change.Exists ? change.Content : default),
            });
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected.
        }
    }

    private static Task AnswerAsync(
        HttpContext http, string kind, string name, RecipeOperation operation, RecipeResult result, string? session) =>
        NodeJson.WriteAsync(http, Status(operation, result), RecipeAnswer.Of(kind, name, operation, result, session));

    private static int Status(RecipeOperation operation, RecipeResult result) => result.Outcome != OutcomeKind.Done
        ? result.IsKeyReused ? StatusCodes.Status422UnprocessableEntity : StatusCodes.Status503ServiceUnavailable
        : result.Reply.Status switch
        {
            RecipeStatus.Ok => StatusCodes.Status200OK,
            RecipeStatus.NotFound when operation == RecipeOperation.Get => StatusCodes.Status200OK,
            RecipeStatus.Waiting => StatusCodes.Status202Accepted,
            RecipeStatus.NotHeld or RecipeStatus.NotFound or RecipeStatus.Empty => StatusCodes.Status404NotFound,
            RecipeStatus.Expired => StatusCodes.Status410Gone,
            RecipeStatus.Stale => StatusCodes.Status412PreconditionFailed,
            RecipeStatus.Full => StatusCodes.Status507InsufficientStorage,
            _ => StatusCodes.Status409Conflict,
        };

    private static (string Kind, string Name) Key(HttpContext http)
    {
        var kind = (string)http.Request.RouteValues["kind"]!;
        _ = RecipeMachines.Of(kind);
        return (kind, RegisterName.Of(http, "name", $"{Prefix}{kind}/"));
    }

    private static TimeSpan Wait(long milliseconds) => milliseconds is >= 0 and <= MaxWaitMs
        ? TimeSpan.FromMilliseconds(milliseconds)
        : throw RefusedRequestException.BadRequest($"waitMs must be from 0 to {MaxWaitMs}; it is {milliseconds}.");

    private static long Number(HttpContext http, string field, long minimum)
    {
        var text = http.Request.Query[field].ToString();
        return long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) && number >= minimum
            ? number
            : throw RefusedRequestException.BadRequest($"{field} must be a whole number from {minimum}; it is '{text}'.");
    }
}
