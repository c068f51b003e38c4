using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Protocol;

/// <summary>Reads the fields of a node's reply. Unlike a history file, a reply must not write 4 as "4" or 4.0.</summary>
internal static class ReplyValues
{
    /// <summary>A JSON integer.</summary>
    /// <exception cref="FormatException">The value has another type.</exception>
    public static long Integer(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<long>(out var integer) ? integer : throw Expected("an integer", node);

    /// <summary>A JSON array. Null counts as empty, because Go writes a nil slice that way.</summary>
    /// <exception cref="FormatException">The value has another type.</exception>
    public static JsonArray List(JsonNode? node) => node is null ? [] : node as JsonArray ?? throw Expected("a list", node);

    /// <summary>A <see cref="List"/> of integers.</summary>
    /// <exception cref="FormatException">The value or an element has another type.</exception>
    public static long[] Integers(JsonNode? node) => [.. List(node).Select(Integer)];

    /// <summary>A JSON object.</summary>
    /// <exception cref="FormatException">The value has another type.</exception>
    public static JsonObject Map(JsonNode? node) => node as JsonObject ?? throw Expected("an object", node);

    /// <summary>The error for an unexpected value.</summary>
    public static FormatException Expected(string expected, JsonNode? found) =>
        new($"expected {expected}, but found {Message.Shown(found?.ToJsonString() ?? "null")}");
}
