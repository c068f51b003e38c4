using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Protocol;

/// <summary>A Maelstrom protocol message, sent as one JSON object per line.</summary>
internal sealed record Message(string Source, string Destination, JsonObject Body)
{
    private const int MostShown = 200;

    private static readonly JsonSerializerOptions Readable = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>A sequence number within the run. Nodes may ignore it.</summary>
    public long Id { get; init; }

    /// <summary>The body's type, such as echo or echo_ok. Empty if missing.</summary>
    public string Type => TextOf("type") ?? "";

    /// <summary>The <c>msg_id</c>, if present.</summary>
    public long? Number => NumberOf("msg_id");

    /// <summary>The <c>in_reply_to</c>, if present.</summary>
    public long? InReplyTo => NumberOf("in_reply_to");

    /// <summary>Whether the sender or receiver is a client. Such messages have no latency.</summary>
    public bool IsOfClient => IsClient(Source) || IsClient(Destination);

    /// <summary>Whether a name is a client's.</summary>
    public static bool IsClient(string name) => name.StartsWith('c');

    /// <summary>Reads a line that a node printed.</summary>
    /// <exception cref="FormatException">The line is not a valid message.</exception>
    public static Message Parse(string line)
    {
        JsonNode? node;
        try
        {
            node = JsonNode.Parse(line, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false });
        }
        catch (JsonException e)
        {
            throw new FormatException($"is not JSON: {Shown(line)} Print only messages on standard output, and logs on standard error", e);
        }

        if (node is not JsonObject message)
            throw new FormatException($"is not a JSON object: {Shown(line)}");
        return new Message(Name(message, "src", line), Name(message, "dest", line), message["body"] as JsonObject ?? throw Lacking("body", "an object", line));
    }

    /// <summary>Serializes the message for a node's input.</summary>
    public string ToLine() => new JsonObject
    {
        ["id"] = Id,
        ["src"] = Source,
        ["dest"] = Destination,
        ["body"] = Body.DeepClone(),
    }.ToJsonString(Readable);

    /// <summary>Creates the body of an error reply.</summary>
    public static JsonObject Error(int code, string text) => new() { ["type"] = "error", ["code"] = code, ["text"] = text };

    /// <summary>Truncates text for display.</summary>
    public static string Shown(string text) => text.Length <= MostShown ? text : $"{text[..MostShown]}... ({text.Length} characters)";

    /// <inheritdoc/>
    public override string ToString() => $"{Source} to {Destination}: {Shown(Body.ToJsonString(Readable))}";

    private static string Name(JsonObject message, string field, string line) =>
        message[field] is JsonValue value && value.TryGetValue<string>(out var name) && name.Length > 0 ? name : throw Lacking(field, "a name", line);

    private static FormatException Lacking(string field, string form, string line) =>
        new($"has no \"{field}\" that is {form}: {Shown(line)} A message is {{\"src\": \"n1\", \"dest\": \"c1\", \"body\": {{\"type\": ...}}}}");

    private string? TextOf(string field) => Body[field] is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;

    private long? NumberOf(string field) => Body[field] is JsonValue value && value.TryGetValue<long>(out var number) ? number : null;
}
