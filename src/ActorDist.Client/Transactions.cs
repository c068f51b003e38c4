using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Reads and writes several registers atomically.</summary>
public sealed class Transactions
{
    private readonly NodeRequests _nodes;

    internal Transactions(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Atomically checks the conditions and runs the matching steps.</summary>
    /// <exception cref="RefusedException">The transaction is invalid, for example it increments text. Nothing was done.</exception>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<TransactionAnswer> RunAsync(Transaction transaction, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        var reply = await _nodes.SendAsync(CallOf(transaction), cancellation);
        return AnswerOf(transaction, reply.Expect());
    }

    internal static Call CallOf(Transaction transaction)
    {
        var body = new JsonObject
        {
            ["compare"] = new JsonArray([.. transaction.If.Select(Of)]),
            ["success"] = new JsonArray([.. transaction.Then.Select(Of)]),
            ["failure"] = new JsonArray([.. transaction.Else.Select(Of)]),
        };
        if (transaction.Name is { } name)
            body["name"] = name;
        if (transaction.Isolation is { } isolation)
            body["isolation"] = isolation;
        if (transaction.Read is { } reads)
            body["read"] = new JsonArray([.. reads.Select(read => new JsonObject { ["key"] = read.Register, ["version"] = read.Version })]);
        if (transaction.ClockBoundMs is { } bound)
            body["clockBoundMs"] = bound;
        if (transaction.CommitWait is { } waits)
            body["commitWait"] = waits;

        // A read-only transaction needs no idempotency key, which would cost an extra register write.
        var isRead = transaction.Name is null && transaction.Then.Concat(transaction.Else).All(step => step.Act is "get");
        var repetition = isRead ? Repetition.Asks : Repetition.Named;
        return Call.Post("v1/transactions", body) with { Repetition = repetition };
    }

    internal static TransactionAnswer AnswerOf(Transaction transaction, Reply reply)
    {
        var succeeded = (bool)reply.Json["succeeded"]!;
        var steps = succeeded ? transaction.Then : transaction.Else;
        var responses = reply.Json["responses"]!.AsArray().Cast<JsonObject>();
        return new TransactionAnswer(succeeded, [.. responses.Zip(steps, Answer)]) { IsReplay = reply.IsReplay };
    }

    private static JsonNode Of(Condition condition)
    {
        var json = new JsonObject { ["key"] = condition.Register };
        if (condition.Text is { } value)
            json["value"] = value;
        if (condition.Version is { } version)
            json["version"] = version;
        if (condition.Operator is { } symbol)
            json["op"] = symbol;
        return json;
    }

    private static JsonNode Of(Step step)
    {
        var json = new JsonObject { [step.Act] = step.Register };
        if (step.Value is { } value)
            json["value"] = value;
        if (step.Delta is { } delta)
            json["delta"] = delta;
        return json;
    }

    private static StepAnswer Answer(JsonObject response, Step step)
    {
        var version = (long)response["version"]!;
        var hasValue = (bool)response["exists"]! && step.Act is not ("put" or "delete");
        return new StepAnswer(step.Register, hasValue ? RegisterValue.Of(response) : null, version);
    }
}
