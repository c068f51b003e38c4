using System.Text;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Management.Commands;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Registers;

/// <summary>Registers over HTTP: the value is the body, its version the entity tag.</summary>
internal static class RegisterRoutes
{
    private const int MaxValue = RegisterState.MaxContentBytes;

    /// <summary>The size limit of a compare-and-swap body. It holds two values, and JSON escaping can expand each byte to six.</summary>
    private const int MaxSwapBody = 16 * MaxValue;

    private const int MaxIncrementBody = 1024;

    /// <summary>Maps the routes that read and write /v1/registers/{key}.</summary>
    public static void MapRegisterRoutes(this IEndpointRouteBuilder routes)
    {
        const string Key = RegisterName.Prefix + "{key}";
        routes.MapGet(Key, Serve(GetAsync))
            .WithMetadata(new RouteDescription(
                "registers", "Returns the value as bytes, or as JSON with Accept: application/json. The ETag is its version.",
                RouteInput.Query("read", "stale returns the local copy and its possible age, without a quorum.", "linearizable", "stale"))
            {
                Answer = typeof(RegisterJson.ValueBody),
                OtherAnswers = [(200, RouteDescription.Bytes)],
                Refusals = [404],
            });
        routes.MapPut(Key, Serve(PutAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "registers", "Replaces the value.", RouteInput.Header("If-Match", "Requires this version, given as an ETag."),
                RouteInput.Header("If-None-Match", "* requires an absent register."),
                RouteInput.IdempotencyKey)
            { Body = RouteDescription.Bytes, Status = 204, Refusals = [412, 413] });
        routes.MapDelete(Key, Serve(DeleteAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "registers", "Deletes the register. Versions keep increasing if it is created again.",
                RouteInput.Header("If-Match", "Requires this version, given as an ETag."),
                RouteInput.IdempotencyKey)
            {
                Status = 204,
                Refusals = [404, 412],
            });
        routes.MapPost(Key + "/increment", Serve(IncrementAsync))
            .WithMetadata(RepeatRule.NeedsKey, new RouteDescription(
                "registers", "Adds to an integer. An absent register counts as 0.", RouteInput.IdempotencyKey)
            {
                Body = typeof(RegisterJson.IncrementBody),
                Answer = typeof(RegisterJson.IncrementedBody),
                Refusals = [409],
            });
        routes.MapPost(Key + "/append", Serve(AppendAsync))
            .WithMetadata(RepeatRule.NeedsKey, new RouteDescription(
                "registers", "Appends bytes to the value.", RouteInput.IdempotencyKey)
            {
                Body = RouteDescription.Bytes,
                Answer = typeof(RegisterJson.AppendedBody),
                Refusals = [413],
            });
        routes.MapPost(Key + "/cas", Serve(CompareAndSwapAsync))
            .WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "registers", "Replaces the value if it is the expected one.", RouteInput.IdempotencyKey)
            {
                Body = typeof(RegisterJson.SwapBody),
                Answer = typeof(RegisterJson.SwappedBody),
                Refusals = [404, 412],
            });

        RequestDelegate Serve(Func<HttpContext, IRegisters, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static async Task GetAsync(HttpContext http, IRegisters registers)
    {
        var name = RegisterName.Of(http);
        var result = await registers.GetAsync(name, Mode(http.Request));
        await RegisterAnswer.WriteValueAsync(http, name, result);
    }

    private static async Task PutAsync(HttpContext http, IRegisters registers)
    {
        var name = RegisterName.Of(http);
        var (condition, id) = (RegisterHeaders.Condition(http.Request), RegisterHeaders.IdempotencyKey(http.Request));
        var value = await RequestBody.ReadAsync(http.Request, MaxValue, "value");
        var result = await registers.PutAsync(name, value, condition, id);
        await RegisterAnswer.WriteDoneAsync(http, name, result);
    }

    private static async Task DeleteAsync(HttpContext http, IRegisters registers)
    {
        var name = RegisterName.Of(http);
        var (condition, id) = (RegisterHeaders.IfMatch(http.Request), RegisterHeaders.IdempotencyKey(http.Request));
        var result = await registers.DeleteAsync(name, condition, id);
        await RegisterAnswer.WriteDoneAsync(http, name, result);
    }

    private static async Task IncrementAsync(HttpContext http, IRegisters registers)
    {
        var name = RegisterName.Of(http);
        RegisterHeaders.RefuseConditions(http.Request, "increment");
        var id = RegisterHeaders.IdempotencyKey(http.Request);
        var body = await RequestBody.ReadJsonAsync(
            http.Request, NodeJsonContext.Default.IncrementBody, MaxIncrementBody, """{"delta": 2} or empty""");
        var result = await registers.IncrementAsync(name, body?.Delta ?? 1, id);
        if (result is { Outcome: OutcomeKind.Done, Status: RegisterStatus.NotANumber })
            result = result with { Error = NumberText.Fault((await registers.GetAsync(name, ReadMode.Linearizable)).Value.Span) };
        await RegisterAnswer.WriteAsync(http, name, result, r => new RegisterJson.IncrementedBody(name, r.Number, r.Version));
    }

    private static async Task AppendAsync(HttpContext http, IRegisters registers)
    {
        var name = RegisterName.Of(http);
        RegisterHeaders.RefuseConditions(http.Request, "append");
        var id = RegisterHeaders.IdempotencyKey(http.Request);
        var value = await RequestBody.ReadAsync(http.Request, MaxValue, "value");
        var result = await registers.AppendAsync(name, value, id);
        await RegisterAnswer.WriteAsync(http, name, result, r => new RegisterJson.AppendedBody(name, r.Number, r.Version));
    }

    private static async Task CompareAndSwapAsync(HttpContext http, IRegisters registers)
    {
        const string Example = """{"expected": "a", "value": "b"}""";
        var name = RegisterName.Of(http);
        RegisterHeaders.RefuseConditions(http.Request, "cas");
        var id = RegisterHeaders.IdempotencyKey(http.Request);
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.SwapBody, MaxSwapBody, Example)
            ?? throw RefusedRequestException.BadRequest($"The body must be {Example}; it is empty.");
        var result = await registers.CompareAndSwapAsync(name, Bytes("expected", body.Expected), Bytes("value", body.Value), id);
        await RegisterAnswer.WriteAsync(http, name, result, r => new RegisterJson.SwappedBody(name, r.Version));
    }

    private static ReadMode Mode(HttpRequest request)
    {
        if (!request.QueryString.HasValue)
        {
            return ReadMode.Linearizable;
        }

        return request.Query["read"] switch
        {
            [] or ["linearizable"] => ReadMode.Linearizable,
            ["stale"] => ReadMode.Stale,
            var other => throw RefusedRequestException.BadRequest($"read must be linearizable or stale; it is '{other}'."),
        };
    }

    private static byte[] Bytes(string field, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        return bytes.Length <= MaxValue
            ? bytes
            : throw RefusedRequestException.TooLarge($"{field} has {bytes.Length} bytes of UTF-8; the limit is {MaxValue}.");
    }
}
