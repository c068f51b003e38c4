using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Workloads.Replies;

/// <summary>Events whose argument and result may be any JSON, kept as text: for checkers that only compare them.</summary>
internal sealed class ReplyCodec : IOperationCodec<string, string>
{
    private const string Nothing = "null";

    /// <inheritdoc/>
    public string ReadInput(HistoryEvent invocation)
    {
        ArgumentNullException.ThrowIfNull(invocation);
        return Text(invocation.Value);
    }

    /// <inheritdoc/>
    public OperationOutcome ReadOutput(HistoryEvent completion, in string input, out string output)
    {
        ArgumentNullException.ThrowIfNull(completion);
        output = Text(completion.Value);
        return completion.Type == EventType.Fail ? OperationOutcome.Failed : OperationOutcome.Ok;
    }

    /// <inheritdoc/>
    public (string Function, JsonNode? Value) WriteInput(in string input) => ("ask", JsonNode.Parse(input));

    /// <inheritdoc/>
    public (EventType Type, JsonNode? Value) WriteOutput(in string input, in string output) => (EventType.Ok, JsonNode.Parse(output));

    private static string Text(JsonNode? value) => Sorted(value)?.ToJsonString() ?? Nothing;

    /// <summary>Sorts the fields of objects, so that equal objects give equal text.</summary>
    private static JsonNode? Sorted(JsonNode? value) => value switch
    {
        JsonObject map => new JsonObject(
            map.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => KeyValuePair.Create(each.Key, Sorted(each.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Sorted)]),
        _ => value?.DeepClone(),
    };
}
