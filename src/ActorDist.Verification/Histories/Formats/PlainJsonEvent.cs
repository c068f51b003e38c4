using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>The fast path for JSON events in their usual spelling. <see cref="EventFields"/> handles all others and reports errors.</summary>
internal static class PlainJsonEvent
{
    /// <summary>Reads the object at the reader's token. If the result is null, the reader has not moved.</summary>
    public static HistoryEvent? TryRead(ref Utf8JsonReader reader, long position)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
            return null;
        var json = reader;
        long? index = null, time = null, process = null;
        string? type = null, function = null, key = null;
        JsonNode? value = null;
        var hasValue = false;
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            var name = json.ValueSpan;
            json.Read();
            if (name.SequenceEqual("value"u8) && !hasValue)
            {
                (value, hasValue) = (ReadValue(ref json), true);
                continue;
            }

            var isPlain = name.SequenceEqual("index"u8) ? TrySet(ref json, ref index)
                : name.SequenceEqual("time"u8) ? TrySet(ref json, ref time)
                : name.SequenceEqual("process"u8) ? TrySet(ref json, ref process)
                : name.SequenceEqual("type"u8) ? TrySet(ref json, ref type)
                : name.SequenceEqual("f"u8) ? TrySet(ref json, ref function)
                : name.SequenceEqual("key"u8) && TrySet(ref json, ref key);
            if (!isPlain)
                return null;
        }

        if (process is not (>= 0 and <= int.MaxValue) || type is null || function is null)
            return null;
        reader = json;
        return new HistoryEvent(
            index ?? position, time, (int)process, EventFields.ReadType(EventFields.Bare(type)), EventFields.Bare(function), key, value, Error: null);
    }

    private static bool TrySet(ref Utf8JsonReader json, ref long? field)
    {
        if (field is not null || json.TokenType != JsonTokenType.Number || !json.TryGetInt64(out var number))
            return false;
        field = number;
        return true;
    }

    private static bool TrySet(ref Utf8JsonReader json, ref string? field)
    {
        if (field is not null || json.TokenType != JsonTokenType.String)
            return false;
        field = json.GetString();
        return true;
    }

    private static JsonNode? ReadValue(ref Utf8JsonReader json)
    {
        switch (json.TokenType)
        {
            case JsonTokenType.Null:
                return null;
            case JsonTokenType.Number when json.TryGetInt64(out var number):
                return JsonValue.Create(number);
            case JsonTokenType.String:
                return JsonValue.Create(json.GetString());
            case JsonTokenType.StartArray:
                var list = new JsonArray();
                while (json.Read() && json.TokenType != JsonTokenType.EndArray)
                    list.Add(ReadValue(ref json));
                return list;
            default:
                return JsonTree.Of(JsonElement.ParseValue(ref json));
        }
    }
}
