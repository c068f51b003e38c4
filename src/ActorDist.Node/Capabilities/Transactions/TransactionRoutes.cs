using System.Text;
using System.Text.Unicode;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;
using ActorDist.Management.Commands;
using ActorDist.Node.Capabilities.Registers;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Transactions;

/// <summary>The HTTP API for transactions. As in etcd, a transaction has conditions, a success branch and a failure branch.</summary>
internal static class TransactionRoutes
{
    /// <summary>Fits the largest transaction, even if JSON needs six bytes for each byte written.</summary>
    private const int MaxBody = 8 * 1024 * 1024;

    private const string Example =
        """{"name": "order-17", "compare": [{"key": "stock", "version": 7}], "success": [{"increment": "stock", "delta": -1}], "failure": [{"get": "stock"}]}""";

    private static readonly RepeatRule Repeats = RepeatRule.NeedsKeyFor(
        "Unless it has a name, a transaction that increments, appends, or writes in both branches", NeedsKeyAsync);

    /// <summary>Maps /v1/transactions.</summary>
    public static void MapTransactionRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/v1/transactions", RefusedRequestException.Answered<ITransactions>(routes.ServiceProvider, ExecuteAsync))
            .WithMetadata(Repeats, new RouteDescription(
                "transactions", "Atomically checks the conditions and runs the success or failure steps.", RouteInput.IdempotencyKey)
            {
                Body = typeof(TransactionJson.TransactionBody),
                Answer = typeof(TransactionJson.TransactionAnswerBody),
                Refusals = [409, 412, 413, 422],
            });
        routes.MapGet("/v1/transactions/{name}", RefusedRequestException.Answered<ITransactions>(routes.ServiceProvider, FindAsync))
            .WithMetadata(new RouteDescription("transactions", "Returns the stored result of a named transaction.")
            {
                Answer = typeof(TransactionJson.TransactionAnswerBody),
                Refusals = [404],
            });
    }

    private static async Task ExecuteAsync(HttpContext http, ITransactions transactions)
    {
        var answer = await transactions.ExecuteAsync(await ReadAsync(http.Request));
        RegisterHeaders.MarkReplay(http.Response, answer.IsRepeated);
        await WriteAsync(http, answer);
    }

    private static async ValueTask<bool> NeedsKeyAsync(HttpRequest request) =>
        await RequiredKeys.PeekAsync(request, MaxBody, ReadAsync) is { Name: null, NeedsKey: true };

    private static async ValueTask<TransactionRequest> ReadAsync(HttpRequest request)
    {
        var body = await RequestBody.ReadJsonAsync(request, NodeJsonContext.Default.TransactionBody, MaxBody, Example)
            ?? throw RefusedRequestException.BadRequest($"The body is empty. Send JSON like {Example}.");
        if (body.Name is not null && AcknowledgedKey.IsMarked(body.Name))
            throw RefusedRequestException.BadRequest($"'{body.Name}' is an acknowledged key. Send it as Idempotency-Key, not as name.");
        if (body.Name is { Length: > 0 } && SentKey.PlaceholderError("name", body.Name) is { } error)
            throw RefusedRequestException.BadRequest(error);
        var name = body.Name ?? RegisterHeaders.IdempotencyKey(request);
        return new TransactionRequest(
            [.. (body.Compare ?? []).Select((condition, i) => Condition(condition, $"compare[{i}]"))],
            [.. (body.Success ?? []).Select((step, i) => Operation(step, $"success[{i}]"))],
            [.. (body.Failure ?? []).Select((step, i) => Operation(step, $"failure[{i}]"))])
        {
            Name = name,
            Isolation = body.Isolation is { } isolation ? IsolationLevels.Parse(isolation) : default,
            Reads = [.. (body.Read ?? []).Select((read, i) => Read(read, $"read[{i}]"))],
            Timestamp = Timestamp(body),
        };
    }

    private static async Task FindAsync(HttpContext http, ITransactions transactions)
    {
        var name = RegisterName.Of(http, "name", "/v1/transactions/");
        await (await transactions.FindAsync(name) is { } answer
            ? WriteAsync(http, answer)
            : NodeJson.WriteErrorAsync(http, StatusCodes.Status404NotFound, $"No transaction '{name}' has committed, or its record has expired."));
    }

    private static async Task WriteAsync(HttpContext http, TransactionAnswer answer)
    {
        if (answer.Outcome == OutcomeKind.Done)
        {
            var body = new TransactionJson.TransactionAnswerBody(answer.Succeeded, [.. answer.Responses.Select(Response)], answer.IsRepeated)
            {
                Timestamp = answer.Timestamp,
            };
            await NodeJson.WriteAsync(http, StatusCodes.Status200OK, body);
            return;
        }

        if (answer.Refusal == TransactionRefusal.None)
        {
            await NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new RegisterJson.NotDoneBody(
                answer.Outcome == OutcomeKind.Failed ? "failed" : "unknown", answer.Error!));
            return;
        }

        await NodeJson.WriteErrorAsync(
            http,
            answer.Refusal switch
            {
                TransactionRefusal.Changed => StatusCodes.Status412PreconditionFailed,
                TransactionRefusal.TooLarge => StatusCodes.Status413PayloadTooLarge,
                TransactionRefusal.NameReused => StatusCodes.Status422UnprocessableEntity,
                _ => StatusCodes.Status409Conflict,
            },
            answer.Error!);
    }

    private static CommitTimestamp? Timestamp(TransactionJson.TransactionBody body) => body.ClockBoundMs switch
    {
        null => null,
        >= 0 and long bound when bound <= CommitTimestamp.MostBound.TotalMilliseconds =>
            new CommitTimestamp(TimeSpan.FromMilliseconds(bound), body.CommitWait ?? true),
        var bound => throw Invalid("clockBoundMs", $"must be 0 to {CommitTimestamp.MostBound.TotalMilliseconds:0} ms, not {bound}"),
    };

    private static TransactionCondition Condition(TransactionJson.ConditionBody condition, string path)
    {
        var key = Key(condition.Key, $"{path}.key");
        if (condition is { Version: null, Value: null, Exists: null })
            throw Invalid(path, "requires 'value', 'version' or 'exists'");
        if (condition.Version < 0)
            throw Invalid($"{path}.version", "must not be negative. An absent register has version 0");
        var op = Comparisons.Parse(condition.Op ?? "=")
            ?? throw Invalid($"{path}.op", $"must be {Comparisons.Symbols}, not '{condition.Op}'");
        if (op != ComparisonOperator.Equal && (condition.Exists is not null || condition is { Version: not null, Value: not null }))
            throw Invalid($"{path}.op", "applies to either 'value' or 'version'. Put other fields in a separate condition");
        var value = condition.Value is { } text ? Encoding.UTF8.GetBytes(text) : default(ReadOnlyMemory<byte>?);
        return new TransactionCondition(key, condition.Version, value, condition.Exists) { Operator = op };
    }

    private static TransactionOperation Operation(TransactionJson.StepBody step, string path)
    {
        (TransactionOperationKind Kind, string? Key)[] named =
        [
            (TransactionOperationKind.Get, step.Get),
            (TransactionOperationKind.Put, step.Put),
            (TransactionOperationKind.Increment, step.Increment),
            (TransactionOperationKind.Append, step.Append),
            (TransactionOperationKind.Delete, step.Delete),
        ];
        if (named.Where(one => one.Key is not null).ToArray() is not [var (kind, key)])
            throw Invalid(path, "requires exactly one of 'get', 'put', 'increment', 'append' and 'delete'");
        var takesValue = kind is TransactionOperationKind.Put or TransactionOperationKind.Append;
        if (takesValue && step.Value is null)
            throw Invalid($"{path}.value", "is required");

        // Tolerate an empty value and a zero delta, which some serializers write for fields that were not set.
        if (!takesValue && step.Value is { Length: > 0 })
            throw Invalid($"{path}.value", "applies only to 'put' and 'append'. An increment takes 'delta'");
        if (kind != TransactionOperationKind.Increment && step.Delta is not (null or 0))
            throw Invalid($"{path}.delta", "applies only to 'increment'");
        return new TransactionOperation(kind, Key(key, path), Encoding.UTF8.GetBytes(step.Value ?? ""), step.Delta ?? 1);
    }

    private static TransactionRead Read(TransactionJson.ReadBody read, string path) => new(
        Key(read.Key, $"{path}.key"),
        read.Version is >= 0 and long version ? version : throw Invalid($"{path}.version", "must be the version read, or 0 if absent"));

    private static string Key(string? key, string path) =>
        string.IsNullOrEmpty(key) ? throw Invalid(path, "requires the name of a register") : key;

    private static RefusedRequestException Invalid(string path, string problem) =>
        RefusedRequestException.BadRequest($"'{path}' {problem}.");

    private static TransactionJson.ResponseBody Response(TransactionResponse response)
    {
        var isText = Utf8.IsValid(response.Value.Span);
        var isTold = response.Exists && !response.Value.IsEmpty;
        return new TransactionJson.ResponseBody(
            response.Key,
            response.Exists,
            isTold && isText ? Encoding.UTF8.GetString(response.Value.Span) : null,
            isTold && !isText ? Convert.ToBase64String(response.Value.Span) : null,
            response.Version);
    }
}
