using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorDist.Node.Http;

/// <summary>Explains in JSON's terms why a body was not deserialized. The serializer's own messages name .NET types.</summary>
internal static class JsonMismatch
{
    /// <summary>The first mismatch, or null if there is none.</summary>
    public static string? Find(JsonElement json, JsonTypeInfo type, string path = "")
    {
        var subject = path.Length == 0 ? "it" : $"'{path}'";
        return (type.Kind, json.ValueKind) switch
        {
            (_, JsonValueKind.Null) => $"{subject} must not be null.",
            (JsonTypeInfoKind.Object, JsonValueKind.Object) => InObject(json, type, path.Length == 0 ? "" : $"{path}."),
            (JsonTypeInfoKind.Enumerable, JsonValueKind.Array) => json.EnumerateArray()
                .Select((item, index) => Find(item, type.Options.GetTypeInfo(type.ElementType!), $"{path}[{index}]"))
                .FirstOrDefault(mismatch => mismatch is not null),
            _ => Fits(json, type) ? null : $"{subject} must be {Expected(type)}.",
        };
    }

    private static string? InObject(JsonElement json, JsonTypeInfo type, string prefix)
    {
        var known = type.Properties.ToDictionary(property => property.Name, StringComparer.OrdinalIgnoreCase);
        var missing = type.Properties.Where(property => property.IsRequired).ToList();
        foreach (var field in json.EnumerateObject())
        {
            if (!known.TryGetValue(field.Name, out var property))
            {
                if (type.UnmappedMemberHandling == JsonUnmappedMemberHandling.Disallow)
                    return $"'{prefix}{field.Name}' is not a known field. Use {string.Join(", ", known.Keys)}.";
                continue;
            }

            missing.Remove(property);
            if (field.Value.ValueKind == JsonValueKind.Null && property.IsSetNullable)
                continue;
            if (Find(field.Value, type.Options.GetTypeInfo(property.PropertyType), prefix + field.Name) is { } mismatch)
                return mismatch;
        }

        return missing.Count > 0 ? $"'{prefix}{missing[0].Name}' is required." : null;
    }

    private static bool Fits(JsonElement json, JsonTypeInfo type)
    {
        try
        {
            _ = json.Deserialize(type);
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string Expected(JsonTypeInfo type) => Type.GetTypeCode(Nullable.GetUnderlyingType(type.Type) ?? type.Type) switch
    {
        TypeCode.String => "a string of valid Unicode",
        TypeCode.Boolean => "true or false",
        TypeCode.Int32 => "a 32-bit integer",
        TypeCode.Int64 => "a 64-bit integer",
        TypeCode.Double => "a number",
        _ => type.Kind switch
        {
            JsonTypeInfoKind.Enumerable => "an array",
            JsonTypeInfoKind.None => "of the type given in /openapi.json",
            _ => "an object",
        },
    };
}
