using System.Text;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// Reads a history in JSON, EDN or Jepsen's log format, detected from the content. The file may be gzipped, and is UTF-8 unless a
/// byte-order mark says otherwise.
/// </summary>
public static class HistoryFile
{
    private const int Shown = 60;

    /// <summary>Reads a file, which may be a pipe.</summary>
    /// <exception cref="FormatException">The file is not a history, or is damaged.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    public static IReadOnlyList<HistoryEvent> Read(string path) => Read(File.ReadAllBytes(path));

    /// <summary>Reads the contents of a file.</summary>
    /// <exception cref="FormatException">The contents are not a history, or are damaged.</exception>
    public static IReadOnlyList<HistoryEvent> Read(byte[] contents) => Read(contents, new EventCollector());

    /// <summary>
    /// Reads a long history in less time and memory. Events with equal values share one node, so clone a value before adding it to
    /// another node. Read integers as <see cref="long"/>.
    /// </summary>
    /// <param name="contents">The contents of a file.</param>
    /// <param name="progress">Called regularly with the number of events read so far.</param>
    /// <exception cref="FormatException">The contents are not a history, or are damaged. The message gives the line.</exception>
    public static IReadOnlyList<HistoryEvent> ReadCompact(byte[] contents, Action<int>? progress = null) =>
        Read(contents, new EventCollector(isCompact: true, progress));

    private static IReadOnlyList<HistoryEvent> Read(byte[] contents, EventCollector collector)
    {
        const int BytesForDetection = 1 << 20;
        ArgumentNullException.ThrowIfNull(contents);
        var bytes = HistoryText.ToUtf8(contents);
        var text = Encoding.UTF8.GetString(bytes.AsSpan(0, Math.Min(bytes.Count, BytesForDetection)));
        using var reader = new StreamReader(new MemoryStream(bytes.Array!, bytes.Offset, bytes.Count));
        var events = First(text, 0) switch
        {
            '/' => JsonLinesHistory.Read(bytes, collector),
            '{' or '[' when IsJson(text) => JsonLinesHistory.Read(bytes, collector),
            '{' or '[' or '(' or ';' or '#' => EdnHistory.Read(reader, collector),
            _ => JepsenLog.ReadUndamaged(reader, collector),
        };
        return events.Count > 0
            ? events
            : throw new FormatException(text.AsSpan().Trim() is { IsEmpty: false } some
                ? $"it contains no events. It starts with '{some[..Math.Min(Shown, some.Length)]}'"
                : "it contains no events");
    }

    /// <summary>Detects JSON by its first field name, which is quoted and followed by a colon.</summary>
    private static bool IsJson(string text)
    {
        var map = text.IndexOf('{', StringComparison.Ordinal);
        if (map < 0 || First(text, map + 1) is not '"')
            return map < 0 || First(text, map + 1) is '}';
        var end = text.IndexOf('"', text.IndexOf('"', map) + 1);
        return end > 0 && First(text, end + 1) is ':';
    }

    private static char First(string text, int from)
    {
        foreach (var character in text.AsSpan(Math.Min(from, text.Length)))
        {
            if (!char.IsWhiteSpace(character))
                return character;
        }

        return '\0';
    }
}
