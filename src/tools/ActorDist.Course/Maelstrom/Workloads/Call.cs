using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>A client operation: its history entry and the request that implements it.</summary>
/// <param name="Function">The function name in the history.</param>
/// <param name="Value">The argument in the history.</param>
/// <param name="Request">The first request.</param>
/// <param name="Read">Turns a reply into a result or a follow-up request. Throws <see cref="FormatException"/> if the reply is
/// malformed.</param>
internal sealed record Call(string Function, JsonNode? Value, JsonObject Request, Func<JsonObject, Answer> Read)
{
    /// <summary>The key, or null if the workload has only one object.</summary>
    public string? Key { get; init; }

    /// <summary>Whether the operation is read-only, so that a timeout can count as a definite failure.</summary>
    public bool OnlyReads { get; init; }

    /// <summary>Whether it repeats a request that made no progress, so that the client pauses first.</summary>
    public bool IsRetry { get; init; }

    /// <summary>Whether the client continues as a new process after it succeeds.</summary>
    public bool EndsProcess { get; init; }

    /// <summary>The error code that counts as a successful read of an absent value.</summary>
    public int? NothingThere { get; init; }

    /// <summary>Creates a single-request operation whose reply is only an acknowledgement.</summary>
    public static Call Do(string function, JsonNode? value, JsonObject request) => new(function, value, request, _ => Answer.Of(value?.DeepClone()));

    /// <summary>Creates a single-request operation whose result is a field of the reply.</summary>
    public static Call Ask(string function, JsonNode? value, JsonObject request, string field, Action<JsonNode?>? check = null) => new(function, value, request, answer =>
    {
        if (!answer.TryGetPropertyValue(field, out var result))
            throw new FormatException($"\"{field}\" is missing");
        check?.Invoke(result);
        return Answer.Of(result?.DeepClone());
    });
}

/// <summary>The result of one request.</summary>
/// <param name="Value">The operation's result, if it is complete.</param>
/// <param name="Next">The follow-up request, if any.</param>
internal sealed record Answer(JsonNode? Value, Call? Next)
{
    /// <summary>Completes the operation with a value.</summary>
    public static Answer Of(JsonNode? value) => new(value, Next: null);
}
