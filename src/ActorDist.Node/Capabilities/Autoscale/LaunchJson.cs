using System.Text;
using System.Text.Json;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Produces the stored form of a launch configuration.</summary>
internal static class LaunchJson
{
    /// <summary>
    /// Stored idempotency records identify a request by the serializer's output, so that form is used if it fits. It takes six bytes for
    /// every non-ASCII character, so the limit applies to the shortest form.
    /// </summary>
    public static byte[] Of(JsonElement launch)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
            launch.WriteTo(writer);
        return buffer.Length <= GroupLimits.MaxLaunchBytes ? buffer.ToArray() : Encoding.UTF8.GetBytes(Shortest(launch));
    }

    private static string Shortest(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => $"{{{string.Join(',', json.EnumerateObject().Select(Shortest))}}}",
        JsonValueKind.Array => $"[{string.Join(',', json.EnumerateArray().Select(Shortest))}]",
        JsonValueKind.String => Quote(json.GetString()!),
        _ => json.GetRawText(),
    };

    private static string Shortest(JsonProperty field) => $"{Quote(field.Name)}:{Shortest(field.Value)}";

    /// <summary>Escapes only what JSON requires. Even the library's relaxed encoder escapes emoji.</summary>
    private static string Quote(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var unit in text)
        {
            if (unit is '"' or '\\')
                quoted.Append('\\').Append(unit);
            else if (unit < ' ')
                quoted.Append(JsonEncodedText.Encode([unit]).Value);
            else
                quoted.Append(unit);
        }

        return quoted.Append('"').ToString();
    }
}
