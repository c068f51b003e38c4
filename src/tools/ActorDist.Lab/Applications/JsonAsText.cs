using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorDist.Lab.Applications;

/// <summary>Reads a number or a boolean as its text, because that is what a process or a request gets.</summary>
/// <param name="allowsStructures">Whether an object or a list also becomes its JSON text.</param>
internal class JsonAsText(bool allowsStructures) : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var value = JsonElement.ParseValue(ref reader);
        return value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Object or JsonValueKind.Array when !allowsStructures => throw new JsonException(),

            // This leaves out the file's comments and trailing commas.
            _ => JsonSerializer.Serialize(value),
        };
    }

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);

    public override string ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString()!;

    /// <summary>For the body of a request.</summary>
    internal sealed class WithStructures() : JsonAsText(allowsStructures: true);
}
