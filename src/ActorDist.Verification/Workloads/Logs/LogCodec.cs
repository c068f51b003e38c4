using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using static ActorDist.Verification.Models.EventValues;

namespace ActorDist.Verification.Workloads.Logs;

/// <summary>
/// Events as Jepsen's Kafka workload writes them: <c>send</c> [["send" key value]] with the reply [["send" key [offset value]]], <c>poll</c> [["poll"]]
/// with the reply [["poll" {key [[offset value] ...]}]], and <c>assign</c> [key ...].
/// </summary>
internal sealed class LogCodec : IOperationCodec<LogInput, LogOutput>
{
    private const int SendFields = 3;

    /// <inheritdoc/>
    public LogInput ReadInput(HistoryEvent invocation)
    {
        ArgumentNullException.ThrowIfNull(invocation);
        return invocation.Function switch
        {
            "send" => Only(invocation.Value) is { Count: SendFields } send
                ? new LogInput(LogFunction.Send, Name(send[1]), Integer(send[2]))
                : throw new FormatException("send needs [[\"send\" key value]]"),
            "poll" => new LogInput(LogFunction.Poll),
            "assign" or "subscribe" or "crash" => new LogInput(LogFunction.Assign),
            _ => throw new FormatException($"unknown function '{invocation.Function}'. Expected send, poll or assign"),
        };
    }

    /// <inheritdoc/>
    public OperationOutcome ReadOutput(HistoryEvent completion, in LogInput input, out LogOutput output)
    {
        ArgumentNullException.ThrowIfNull(completion);
        ArgumentNullException.ThrowIfNull(input);
        output = LogOutput.Empty;
        if (completion.Type == EventType.Fail)
            return OperationOutcome.Failed;
        if (input.Function == LogFunction.Send)
        {
            var send = Only(completion.Value);
            output = new LogOutput([Entry(Name(send[1]), send[^1])]);
        }
        else if (input.Function == LogFunction.Poll && Only(completion.Value) is { Count: > 1 } poll)
        {
            output = new LogOutput([.. Map(poll[1]).SelectMany(log => Array(log.Value ?? new JsonArray()).Select(pair => Entry(log.Key, pair)))]);
        }

        return OperationOutcome.Ok;
    }

    /// <inheritdoc/>
    public (string Function, JsonNode? Value) WriteInput(in LogInput input)
    {
        ArgumentNullException.ThrowIfNull(input);
        return input.Function switch
        {
            LogFunction.Send => ("send", new JsonArray(new JsonArray("send", input.Key, input.Value))),
            LogFunction.Poll => ("poll", new JsonArray(new JsonArray("poll"))),
            _ => ("assign", new JsonArray()),
        };
    }

    /// <inheritdoc/>
    public (EventType Type, JsonNode? Value) WriteOutput(in LogInput input, in LogOutput output)
    {
        ArgumentNullException.ThrowIfNull(input);
        ArgumentNullException.ThrowIfNull(output);
        return (EventType.Ok, input.Function switch
        {
            LogFunction.Send => new JsonArray(new JsonArray("send", input.Key, Pair(output.Entries[0]))),
            LogFunction.Poll => new JsonArray(new JsonArray("poll", new JsonObject(output.Entries.GroupBy(entry => entry.Key, StringComparer.Ordinal)
                .Select(log => KeyValuePair.Create(log.Key, (JsonNode?)new JsonArray([.. log.Select(Pair)])))))),
            _ => WriteInput(input).Value,
        });
    }

    private static JsonArray Pair(LogEntry entry) => new(entry.Offset, entry.Value);

    private static JsonArray Only(JsonNode? value) =>
        Array(value) is [JsonArray only] ? only : throw new FormatException("a log operation must have exactly one step");

    private static LogEntry Entry(string key, JsonNode? pair) =>
        Array(pair) is [var offset, var value]
            ? new LogEntry(key, Integer(offset), Integer(value))
            : throw new FormatException("a message must be [offset value]");
}
