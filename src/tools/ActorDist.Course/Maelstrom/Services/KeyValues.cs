using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary>An immutable key-value map with Lamport timestamps. It supports read, write and cas.</summary>
internal sealed class KeyValues
{
    private readonly ImmutableDictionary<string, (long Time, JsonNode? Value)> _values;
    private readonly long _time;

    private KeyValues(ImmutableDictionary<string, (long Time, JsonNode? Value)> values, long time) => (_values, _time) = (values, time);

    /// <summary>No values.</summary>
    public static KeyValues Empty { get; } = new(ImmutableDictionary.Create<string, (long, JsonNode?)>(StringComparer.Ordinal), 0);

    /// <summary>Executes a request. Returns the new state, the reply, and whether a value changed.</summary>
    public (KeyValues Next, JsonObject Answer, bool IsChange) Apply(JsonObject request)
    {
        var type = request["type"]?.ToString() ?? "";
        if (!request.TryGetPropertyValue("key", out var keyNode) && type is "read" or "write" or "cas")
            return (this, Message.Error(12, $"{type} needs a key"), false);
        var key = keyNode?.ToJsonString() ?? "null";
        var isThere = _values.TryGetValue(key, out var held);
        return type switch
        {
            "read" => (this, isThere ? new JsonObject { ["type"] = "read_ok", ["value"] = held.Value?.DeepClone() } : Missing(key), false),
            "write" => With(key, request["value"], "write_ok"),
            "cas" when !isThere && request["create_if_not_exists"]?.ToString() is not "true" => (this, Missing(key), false),
            "cas" when isThere && !JsonNode.DeepEquals(held.Value, request["from"]) => (this, Message.Error(
                ProtocolError.PreconditionFailed, $"expected {request["from"]?.ToJsonString() ?? "null"}, but had {held.Value?.ToJsonString() ?? "null"}"), false),
            "cas" => With(key, request["to"], "cas_ok"),
            _ => (this, Message.Error(
                ProtocolError.NotSupported, $"the key-value service supports read, write and cas, not '{type}'"), false),
        };
    }

    /// <summary>Merges two maps, keeping the newer value of each key. This map wins ties.</summary>
    public KeyValues Merge(KeyValues other)
    {
        var merged = _values.ToBuilder();
        foreach (var (key, theirs) in other._values)
        {
            if (!merged.TryGetValue(key, out var ours) || ours.Time < theirs.Time)
                merged[key] = theirs;
        }

        return new KeyValues(merged.ToImmutable(), Math.Max(_time, other._time));
    }

    private (KeyValues Next, JsonObject Answer, bool IsChange) With(string key, JsonNode? value, string answer) => (
        new KeyValues(_values.SetItem(key, (_time, value?.DeepClone())), _time + 1),
        new JsonObject { ["type"] = answer },
        !_values.TryGetValue(key, out var held) || !JsonNode.DeepEquals(held.Value, value));

    private static JsonObject Missing(string key) => Message.Error(ProtocolError.KeyDoesNotExist, $"key {key} does not exist");
}
