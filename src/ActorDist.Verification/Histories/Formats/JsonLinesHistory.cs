using System.Buffers;
using System.Text;
using System.Text.Json;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// Reads and writes histories as JSON Lines with Jepsen's field names, so that Jepsen's tools can check them too. <c>jq -s</c> produces the
/// array that elle-cli reads.
/// </summary>
public static class JsonLinesHistory
{
    private static readonly JsonDocumentOptions Leniently = new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };

    private static readonly JsonReaderOptions Values =
        new() { AllowMultipleValues = true, AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };

    private static ReadOnlySpan<byte> NewLine => "\n"u8;

    /// <summary>Writes events; leaves the stream open.</summary>
    public static void Write(Stream stream, IEnumerable<HistoryEvent> events)
    {
        ArgumentNullException.ThrowIfNull(stream);
        ArgumentNullException.ThrowIfNull(events);
        var buffer = new ArrayBufferWriter<byte>();
        using var writer = new Utf8JsonWriter(buffer);
        foreach (var each in events)
        {
            EventFields.Write(writer, each);
            writer.Flush();
            stream.Write(buffer.WrittenSpan);
            stream.Write(NewLine);
            buffer.ResetWrittenCount();
            writer.Reset();
        }
    }

    /// <summary>Reads events, skipping blank lines and <c>//</c> comments. Also accepts an array of events and multi-line events.</summary>
    /// <exception cref="FormatException">A value is not an event. The message gives the line number.</exception>
    public static IReadOnlyList<HistoryEvent> Read(TextReader reader)
    {
        ArgumentNullException.ThrowIfNull(reader);
        return Read(Encoding.UTF8.GetBytes(reader.ReadToEnd()), new EventCollector());
    }

    internal static IReadOnlyList<HistoryEvent> Read(ReadOnlySpan<byte> rest, EventCollector events)
    {
        var line = 1;
        for (; !rest.IsEmpty; line++)
        {
            var fromHere = rest;
            var text = TakeLine(ref rest).Trim(" \t"u8).TrimEnd((byte)',');
            if (events.Count == 0 && text.StartsWith("["u8))
                return ReadAll(fromHere, line, events);
            try
            {
                var value = Encoding.UTF8.GetString(text).Trim().TrimEnd(',');
                if (value.Length == 0 || value.StartsWith("//", StringComparison.Ordinal))
                    continue;

                // If the first line is not a whole event, the file is not line-delimited.
                if (events.Count == 0 && !IsWhole(value))
                {
                    rest = fromHere;
                    break;
                }

                events.Add(EventFields.Read(JsonTree.Of(JsonElement.Parse(value, Leniently), isEvent: true), events.Count));
            }
            catch (Exception error) when (error is FormatException or JsonException or InvalidOperationException)
            {
                throw Located(line, error);
            }
        }

        return rest.IsEmpty ? events.Events : ReadAll(rest, line, events);
    }

    private static ReadOnlySpan<byte> TakeLine(scoped ref ReadOnlySpan<byte> rest)
    {
        var end = rest.IndexOfAny("\r\n"u8);
        var line = end < 0 ? rest : rest[..end];
        rest = end < 0 ? [] : rest[(end + (rest[end..].StartsWith("\r\n"u8) ? 2 : 1))..];
        return line;
    }

    private static bool IsWhole(string text)
    {
        try
        {
            return JsonElement.Parse(text, Leniently).ValueKind == JsonValueKind.Object;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static List<HistoryEvent> ReadAll(ReadOnlySpan<byte> bytes, int firstLine, EventCollector events)
    {
        var json = new Utf8JsonReader(bytes.TrimEnd(" \t\r\n"u8), Values);
        var (line, counted) = (firstLine, 0);
        try
        {
            while (json.Read())
            {
                if (json is { CurrentDepth: 0, TokenType: JsonTokenType.StartArray or JsonTokenType.EndArray })
                    continue;
                var start = (int)json.TokenStartIndex;
                line += bytes[counted..start].Count((byte)'\n');
                counted = start;
                events.Add(EventFields.Read(JsonTree.Of(JsonElement.ParseValue(ref json), isEvent: true), events.Count));
            }

            return events.Events;
        }
        catch (JsonException error)
        {
            throw Located(firstLine + (int)(error.LineNumber ?? 0), error);
        }
        catch (Exception error) when (error is FormatException or InvalidOperationException)
        {
            throw Located(line, error);
        }
    }

    private static FormatException Located(int line, Exception error)
    {
        // Strip the parser's position, which is relative to the fragment and not the file.
        var message = error is JsonException ? error.Message.Split([" Path: ", " LineNumber: "], StringSplitOptions.None)[0] : error.Message;
        return new FormatException($"Line {line}: {message}", error);
    }
}
