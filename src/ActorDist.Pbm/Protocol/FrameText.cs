using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorDist.Pbm.Protocol;

/// <summary>Reads and writes frames without JsonSerializer, which would add an eighth to a run of pbm.</summary>
internal static class FrameText
{
    /// <summary>Serializes a frame as one line.</summary>
    public static byte[] Write(PbmFrames.Outgoing frame)
    {
        using var line = new MemoryStream();
        using (var writer = new Utf8JsonWriter(line, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            writer.WriteStartObject();
            writer.WriteString("type", frame.Type);
            if (frame.Protocol is { } protocol)
                writer.WriteNumber("protocol", protocol);
            if (frame.Token is { } token)
                writer.WriteString("token", token);
            if (frame.Id is { } id)
                writer.WriteNumber("id", id);
            if (frame.Terminal)
                writer.WriteBoolean("terminal", value: true);
            if (frame.Key is { } key)
                writer.WriteString("key", key);
            if (frame.Words is { } words)
            {
                writer.WriteStartArray("words");
                foreach (var word in words)
                    writer.WriteStringValue(word);
                writer.WriteEndArray();
            }

            writer.WriteEndObject();
        }

        line.WriteByte((byte)'\n');
        return line.ToArray();
    }

    /// <summary>Parses one line.</summary>
    /// <exception cref="JsonException">The line is not a valid frame.</exception>
    public static PbmFrames.Incoming Read(string line)
    {
        try
        {
            return Frame(JsonElement.Parse(line));
        }
        catch (Exception other) when (other is InvalidOperationException or KeyNotFoundException or FormatException)
        {
            throw new JsonException("no frame", other);
        }
    }

    private static PbmFrames.Incoming Frame(JsonElement frame) => new(
        Text(frame, "type") ?? throw new JsonException("a frame without a type"),
        Find(frame, "protocol")?.GetInt32(),
        Text(frame, "version"),
        Text(frame, "node"),
        Find(frame, "palettes") is { } palettes ? List(palettes, Palette) : null,
        Find(frame, "nodes") is { } nodes ? List(nodes, node => new PbmFrames.Node(Needed(node, "name"), Needed(node, "address"), Needed(node, "pbm"))) : null,
        Find(frame, "id")?.GetInt64(),
        Text(frame, "msg"),
        Find(frame, "data"),
        Find(frame, "progress") is { } progress
            ? new PbmFrames.Progress(progress.GetProperty("done").GetInt64(), progress.GetProperty("total").GetInt64(), Needed(progress, "label"))
            : null,
        Find(frame, "final")?.GetBoolean(),
        Find(frame, "error")?.GetBoolean(),
        Find(frame, "usage")?.GetBoolean(),
        Text(frame, "message"),
        Find(frame, "fatal")?.GetBoolean())
    {
        Cluster = Text(frame, "cluster"),
        Fault = Text(frame, "fault"),
        Note = Text(frame, "note"),
        Epoch = Find(frame, "epoch")?.GetInt64(),
        Formatted = Find(frame, "formatted")?.GetBoolean() == true,
    };

    private static PbmFrames.Palette Palette(JsonElement palette) =>
        new(Needed(palette, "name"), Needed(palette, "description"), List(palette.GetProperty("commands"), Command));

    private static PbmFrames.Command Command(JsonElement command) => new(
        Needed(command, "name"), Needed(command, "description"), command.GetProperty("streaming").GetBoolean(),
        List(command.GetProperty("arguments"), Argument));

    private static PbmFrames.Argument Argument(JsonElement argument) => new(
        Needed(argument, "name"),
        Needed(argument, "description"),
        List(argument.GetProperty("switches"), one => one.GetString()!),
        argument.GetProperty("mandatory").GetBoolean(),
        argument.GetProperty("multiple").GetBoolean(),
        argument.GetProperty("flag").GetBoolean(),
        List(argument.GetProperty("values"), one => one.GetString()!))
    { Names = Text(argument, "names"), Generated = Find(argument, "generated")?.GetBoolean() == true };

    private static T[] List<T>(JsonElement list, Func<JsonElement, T> item)
    {
        var (items, i) = (new T[list.GetArrayLength()], 0);
        foreach (var element in list.EnumerateArray())
            items[i++] = item(element);
        return items;
    }

    private static JsonElement? Find(JsonElement frame, string name) =>
        frame.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    private static string? Text(JsonElement frame, string name) => Find(frame, name)?.GetString();

    private static string Needed(JsonElement frame, string name) => Text(frame, name) ?? "";
}
