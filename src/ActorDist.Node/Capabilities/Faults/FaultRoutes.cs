using System.Globalization;
using System.Text.Json.Serialization.Metadata;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Core;
using ActorDist.Faults;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Faults;

/// <summary>The HTTP API for fault injection. The cluster-wide routes call the per-node routes on each node.</summary>
internal static class FaultRoutes
{
    /// <summary>The route for this node's link faults.</summary>
    internal const string NodeRoute = "/v1/faults/node";

    /// <summary>The route for this node's clock skew.</summary>
    internal const string NodeClockRoute = NodeRoute + "/clock";

    /// <summary>The route that pauses or kills this node.</summary>
    internal const string NodeProcessRoute = NodeRoute + "/process";

    /// <summary>
    /// The request's deadline in Unix milliseconds. A late request is rejected, because the sender has already reported a timeout and may
    /// have reversed the fault since.
    /// </summary>
    internal const string BeforeHeader = "Fault-Before";

    private const int MaxShapeBody = 16 * 1024;
    private const int MaxRulesBody = 512 * 1024;
    private const string ShapeExample = """{"shape": "partition", "a": ["n1", "n2", "n3"], "b": ["n4", "n5"]}""";
    private const string RulesExample = """{"rules": [{"from": "n1", "to": "n4", "cut": true}]}""";
    private const string ClockExample = """{"node": "n2", "skew": "-5s"}""";
    private const string ProcessExample = """{"node": "n2", "fault": "pause", "for": "5s"}""";
    private const string NodeProcessExample = """{"fault": "pause", "for": "5s"}""";
    private const string NodeClockExample = """{"skew": "-5s"}""";

    private static readonly RepeatRule ProcessRepeats = RepeatRule.Accepted("A repeat pauses or kills the process again.");

    /// <summary>Maps the routes under /v1/faults. If faults are disabled, they all return 403.</summary>
    public static void MapFaultRoutes(this IEndpointRouteBuilder routes, bool isEnabled)
    {
        routes.MapGet("/v1/faults", Serve<IFaults>(async (http, faults) =>
            await AnswerAsync(http, FaultJson.StatusBody.Of(await faults.StatusAsync(http.RequestAborted))))).WithMetadata(new RouteDescription(
                "faults", "Returns the fault rules of every link, and the frames that each node passed and dropped.")
            { Answer = typeof(FaultJson.StatusBody), Refusals = [403] });
        routes.MapPost("/v1/faults", Serve<IFaults>(async (http, faults) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.ShapeBody, MaxShapeBody, ShapeExample);
            await ReportAsync(http, await faults.MakeAsync(body.ToShape(), http.RequestAborted));
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Injects a network fault, given as a shape and its parameters.", RouteInput.IdempotencyKey)
        {
            Body = typeof(FaultJson.ShapeBody),
            Answer = typeof(FaultJson.OutcomeBody),
            Refusals = [403, 502],
        });
        routes.MapDelete("/v1/faults", Serve<IFaults>(async (http, faults) =>
            await ReportAsync(http, await faults.HealAsync(http.RequestAborted)))).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Heals all links.", RouteInput.IdempotencyKey)
            { Answer = typeof(FaultJson.OutcomeBody), Refusals = [403, 502] });
        routes.MapPut("/v1/faults/clock", Serve<IFaults>(async (http, faults) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.ClockBody, MaxShapeBody, ClockExample);
            await ReportAsync(http, await faults.SkewAsync(body.Node, Skew(body.Skew), http.RequestAborted));
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Skews a node's last-write-wins clock.", RouteInput.IdempotencyKey)
        {
            Body = typeof(FaultJson.ClockBody),
            Answer = typeof(FaultJson.OutcomeBody),
            Refusals = [403, 502],
        });
        routes.MapPost("/v1/faults/process", Serve<IFaults>(async (http, faults) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.ProcessBody, MaxShapeBody, ProcessExample);
            await ReportAsync(http, await faults.BreakAsync(body.Node, ProcessFault.Of(body.Fault, body.For), http.RequestAborted));
        })).WithMetadata(ProcessRepeats, new RouteDescription(
                "faults", "Pauses or kills a node's process.", RouteInput.IdempotencyKey)
        {
            Body = typeof(FaultJson.ProcessBody),
            Answer = typeof(FaultJson.OutcomeBody),
            Refusals = [403, 502],
        });

        routes.MapGet(NodeRoute, Serve<FaultSwitch>((http, own) => AnswerAsync(http, own.Status()))).WithMetadata(new RouteDescription(
                "faults", "Returns the faults of this node only.")
        { Answer = typeof(NodeFaultStatus), Refusals = [403] });
        routes.MapPost(NodeRoute, Serve<FaultSwitch>(async (http, own) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.RulesBody, MaxRulesBody, RulesExample);
            CheckTime(http);
            own.Apply([.. body.Rules.Select(rule =>
                (rule ?? throw RefusedRequestException.BadRequest($"A rule is null. Example of valid rules: {RulesExample}.")).ToFault())]);
            await AnswerAsync(http, own.Status());
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Sets link rules on this node only.",
                RouteInput.Header(BeforeHeader, "The deadline in Unix milliseconds. A request that arrives later is rejected."))
        {
            Body = typeof(FaultJson.RulesBody),
            Answer = typeof(NodeFaultStatus),
            Refusals = [403],
        });
        routes.MapDelete(NodeRoute, Serve<FaultSwitch>((http, own) =>
        {
            CheckTime(http);
            own.Heal();
            return AnswerAsync(http, own.Status());
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Removes the link rules of this node only.",
                RouteInput.Header(BeforeHeader, "The deadline in Unix milliseconds. A request that arrives later is rejected."))
        {
            Answer = typeof(NodeFaultStatus),
            Refusals = [403],
        });
        routes.MapPut(NodeClockRoute, Serve<FaultSwitch>(async (http, own) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.NodeClockBody, MaxShapeBody, NodeClockExample);
            CheckTime(http);
            own.Skew(Skew(body.Skew));
            await AnswerAsync(http, own.Status());
        })).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "faults", "Skews this node's last-write-wins clock.",
                RouteInput.Header(BeforeHeader, "The deadline in Unix milliseconds. A request that arrives later is rejected."))
        {
            Body = typeof(FaultJson.NodeClockBody),
            Answer = typeof(NodeFaultStatus),
            Refusals = [403],
        });

        routes.MapPost(NodeProcessRoute, Serve<FaultSwitch>(async (http, own) =>
        {
            var body = await BodyAsync(http, NodeJsonContext.Default.NodeProcessBody, MaxShapeBody, NodeProcessExample);
            CheckTime(http);
            own.Break(ProcessFault.Of(body.Fault, body.For));
            await AnswerAsync(http, own.Status());
        })).WithMetadata(ProcessRepeats, new RouteDescription(
                "faults", "Pauses or kills this node's process.",
                RouteInput.Header(BeforeHeader, "The deadline in Unix milliseconds. A request that arrives later is rejected."))
        {
            Body = typeof(FaultJson.NodeProcessBody),
            Answer = typeof(NodeFaultStatus),
            Refusals = [403],
        });

        RequestDelegate Serve<T>(Func<HttpContext, T, Task> serve)
            where T : class => isEnabled
            ? RefusedRequestException.Answered<T>(routes.ServiceProvider, (http, service) => RefusingAsync(http, service, serve))
            : http => NodeJson.WriteErrorAsync(http, StatusCodes.Status403Forbidden, Sentence(DisabledFaults.Refusal));
    }

    private static void CheckTime(HttpContext http)
    {
        var text = http.Request.Headers[BeforeHeader].ToString();
        if (text.Length == 0)
            return;
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var before))
            throw RefusedRequestException.BadRequest($"{BeforeHeader} must be Unix milliseconds; it is '{text}'.");
        if (DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() > before)
        {
            throw new FaultRefusedException("the request's deadline has passed; nothing was changed");
        }
    }

    private static async Task RefusingAsync<T>(HttpContext http, T service, Func<HttpContext, T, Task> serve)
    {
        try
        {
            await serve(http, service);
        }
        catch (FaultRefusedException refused)
        {
            await NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, Sentence(refused));
        }
    }

    /// <summary>Responds with 200 if the fault is fully applied, or 502 if a node did not apply its part.</summary>
    private static Task ReportAsync(HttpContext http, FaultReport report) => NodeJson.WriteAsync(
        http, report.IsMade ? StatusCodes.Status200OK : StatusCodes.Status502BadGateway, FaultJson.OutcomeBody.Of(report));

    private static Task AnswerAsync<T>(HttpContext http, T body) => NodeJson.WriteAsync(http, StatusCodes.Status200OK, body);

    private static async Task<T> BodyAsync<T>(HttpContext http, JsonTypeInfo<T> type, int limit, string example)
        where T : class =>
        await RequestBody.ReadJsonAsync(http.Request, type, limit, example)
        ?? throw RefusedRequestException.BadRequest($"The body is empty. It must be {example}.");

    private static TimeSpan Skew(string text) => DurationText.TryParse(text, out var skew)
        ? skew
        : throw RefusedRequestException.BadRequest($"skew must be a duration such as 250ms or -5s; it is '{text}'.");

    private static string Sentence(FaultRefusedException refused) =>
        string.Concat(char.ToUpperInvariant(refused.Message[0]).ToString(), refused.Message.AsSpan(1), ".");
}
