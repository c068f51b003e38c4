using System.Text.Json.Nodes;
using System.Text.Json.Schema;

namespace ActorDist.Node.Http.Description;

/// <summary>The JSON schemas of bodies, in a form that is valid inside a larger document.</summary>
internal static class BodySchemas
{
    /// <summary>Errors differ by route, so every field is optional.</summary>
    public static JsonNode Problem() => JsonNode.Parse("""
        {"type": "object", "properties": {
          "error": {"type": ["string", "null"], "description": "What failed, and what to do."},
          "outcome": {"type": "string", "description": "With 503, failed means that nothing was done. unknown means that it may have been done."}}}
        """)!;

    public static JsonNode Of(Type type, bool isAnswer)
    {
        var root = NodeJson.Answers.GetJsonSchemaAsNode(type);
        return Copy(root, [])!;

        // Inline the $ref targets, because the exporter's references are relative to its own root. Recursion ends in an empty schema.
        JsonNode? Copy(JsonNode? node, string[] followed) => node switch
        {
            JsonObject schema when schema["$ref"] is JsonValue reference => followed.Contains($"{reference}", StringComparer.Ordinal)
                ? new JsonObject()
                : Copy($"{reference}".Split('/').Skip(1).Aggregate(root, Child), [.. followed, $"{reference}"]),
            JsonObject schema => Relax(new JsonObject(schema.Select(field => KeyValuePair.Create(field.Key, Copy(field.Value, followed))))),
            JsonArray items => new JsonArray([.. items.Select(item => Copy(item, followed))]),
            _ => node?.DeepClone(),
        };

        // An answer omits its null fields.
        JsonObject Relax(JsonObject schema)
        {
            if (isAnswer && schema["required"] is JsonArray required)
                required.RemoveAll(name => MayBeNull(schema["properties"]![(string)name!]));
            return schema;
        }
    }

    /// <summary>Widens the schema of a stream's events by another kind of event.</summary>
    public static void AddKind(JsonObject events, JsonNode kind)
    {
        events.Remove("required");
        foreach (var (name, field) in kind["properties"]!.AsObject())
            events["properties"]![name] ??= field!.DeepClone();
    }

    private static JsonNode Child(JsonNode parent, string name) =>
        parent is JsonArray items ? items[int.Parse(name, System.Globalization.CultureInfo.InvariantCulture)]! : parent[name]!;

    private static bool MayBeNull(JsonNode? schema) => schema is not JsonObject fields
        || (fields["type"] is JsonArray types && types.Any(type => (string?)type is "null"))
        || (fields["enum"] is JsonArray values && values.Contains(null))
        || (fields["anyOf"] is JsonArray choices && choices.Any(MayBeNull));
}
