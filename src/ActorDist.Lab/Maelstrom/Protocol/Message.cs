using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Lab.Maelstrom.Protocol;

/// <summary>A message of Maelstrom's protocol: one JSON object a line.</summary>
/// <param name="Source">Who sent it.</param>
/// <param name="Destination">Whom it is for.</param>
/// <param name="Body">What it says: a type, and what belongs to that.</param>
internal sealed record Message(string Source, string Destination, JsonObject Body)
{
    private const int MostShown = 200;

    private static readonly JsonSerializerOptions Readable = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Counts the messages of a run; nodes may ignore it.</summary>
    public long Id { get; init; }

    /// <summary>What it is: echo, echo_ok, error and the like; empty where that is missing.</summary>
    public string Type => TextOf("type") ?? "";

    /// <summary>The number under which an answer is awaited; null where none is.</summary>
    public long? Number => NumberOf("msg_id");

    /// <summary>The number of the message that this one answers; null where it answers none.</summary>
    public long? InReplyTo => NumberOf("in_reply_to");

    /// <summary>Clients are called c and a number. What they send takes no time: as if each sat beside its node.</summary>
    public bool IsOfClient => IsClient(Source) || IsClient(Destination);

    /// <summary>Whether a name is a client's.</summary>
    public static bool IsClient(string name) => name.StartsWith('c');

    /// <summary>Reads a line that a node printed.</summary>
    /// <exception cref="FormatException">It is no message; the sentence says why.</exception>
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

    /// <summary>The line for a node.</summary>
    public string ToLine() => new JsonObject
    {
        ["id"] = Id,
        ["src"] = Source,
        ["dest"] = Destination,
        ["body"] = Body.DeepClone(),
    }.ToJsonString(Readable);

    /// <summary>The answer of an error.</summary>
    public static JsonObject Error(int code, string text) => new() { ["type"] = "error", ["code"] = code, ["text"] = text };

    /// <summary>Text as it is shown to people: not more than a line or two.</summary>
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
