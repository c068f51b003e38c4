using System.Text.Json.Nodes;

namespace ActorDist.Lab.Maelstrom.Workloads;

/// <summary>An operation of a client: what the history says of it, and what is asked of a node for it.</summary>
/// <param name="Function">What it is called in the history.</param>
/// <param name="Value">Its argument there.</param>
/// <param name="Request">The first request.</param>
/// <param name="Read">
/// Reads the answer: the operation's result, or what is asked next. Throws <see cref="FormatException"/> where the answer has not the form of the protocol.
/// </param>
internal sealed record Call(string Function, JsonNode? Value, JsonObject Request, Func<JsonObject, Answer> Read)
{
    /// <summary>The object that it is about; null where there is only one.</summary>
    public string? Key { get; init; }

    /// <summary>Whether it changes nothing: without an answer it was as good as not done.</summary>
    public bool OnlyReads { get; init; }

    /// <summary>Whether it repeats a request that made no progress, so that the client pauses first.</summary>
    public bool IsRetry { get; init; }

    /// <summary>Whether the client continues as a new process after it succeeds.</summary>
    public bool EndsProcess { get; init; }

    /// <summary>An error that is a result: there is nothing.</summary>
    public int? NothingThere { get; init; }

    /// <summary>An operation of one request whose answer says no more than that it was done.</summary>
    public static Call Do(string function, JsonNode? value, JsonObject request) => new(function, value, request, _ => Answer.Of(value?.DeepClone()));

    /// <summary>An operation of one request whose result is a field of the answer.</summary>
    public static Call Ask(string function, JsonNode? value, JsonObject request, string field, Action<JsonNode?>? check = null) => new(function, value, request, answer =>
    {
        if (!answer.TryGetPropertyValue(field, out var result))
            throw new FormatException($"\"{field}\" is missing");
        check?.Invoke(result);
        return Answer.Of(result?.DeepClone());
    });
}

/// <summary>What came of a request.</summary>
/// <param name="Value">The operation's result, where it is over.</param>
/// <param name="Next">What is asked next; null where it is over.</param>
internal sealed record Answer(JsonNode? Value, Call? Next)
{
    /// <summary>The operation is over.</summary>
    public static Answer Of(JsonNode? value) => new(value, Next: null);
}
