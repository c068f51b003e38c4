using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>Decodes JSON completely. A parsed <see cref="JsonNode"/> is lazy, and would report damage later, inside a checker.</summary>
internal static class JsonTree
{
    /// <exception cref="FormatException">An object has a duplicate field.</exception>
    /// <exception cref="InvalidOperationException">A string is not valid Unicode.</exception>
    public static JsonNode? Of(JsonElement json, bool isEvent = false) => json.ValueKind switch
    {
        JsonValueKind.Array => new JsonArray([.. json.EnumerateArray().Select(item => Of(item))]),
        JsonValueKind.String => JsonValue.Create(json.GetString()),
        JsonValueKind.Object => Map([.. json.EnumerateObject().Select(field => (field.Name, Of(field.Value)))], isEvent),
        JsonValueKind.Number when json.TryGetInt64(out var integer) => JsonValue.Create(integer),
        _ => JsonValue.Create(json),
    };

    private static JsonObject Map((string Name, JsonNode? Value)[] fields, bool isEvent)
    {
        // Match names case-sensitively in a value whose keys differ only in case, so that they stay distinct.
        var ignoresCase = isEvent || fields.DistinctBy(field => field.Name, StringComparer.OrdinalIgnoreCase).Count() == fields.Length;
        var map = new JsonObject(new JsonNodeOptions { PropertyNameCaseInsensitive = ignoresCase });
        foreach (var (name, value) in fields)
        {
            if (!map.TryAdd(name, value))
                throw new FormatException($"the event has a field twice: '{name}'");
        }

        return map;
    }
}
