using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// Reads Jepsen's log lines, such as <c>INFO [TIME] jepsen worker 0 - jepsen.util 0 :invoke :read nil</c>, in all formats used since 2014.
/// Porcupine's etcd histories use the oldest. Also reads <c>history.txt</c>, whose lines have no log prefix.
/// </summary>
internal static partial class JepsenLog
{
    private const int Fields = 4;
    private const int Named = 5;

    /// <summary>Reads the events; lines that Jepsen wrote for other reasons are skipped.</summary>
    /// <exception cref="FormatException">An event's line is damaged; the message names the line, from 1.</exception>
    public static IReadOnlyList<HistoryEvent> Read(TextReader reader)
    {
        var events = Read(reader, new EventCollector(), out var damaged);
        return damaged.Count == 0 ? events : throw new FormatException(damaged[0]);
    }

    /// <summary>
    /// Reads the events, and reports all damaged lines in one error. A history with missing events could give a wrong verdict.
    /// </summary>
    internal static IReadOnlyList<HistoryEvent> ReadUndamaged(TextReader reader, EventCollector collector)
    {
        var events = Read(reader, collector, out var damaged);
        if (damaged.Count == 0)
            return events;
        var more = damaged.Count > Named ? $"; and {damaged.Count - Named} more" : "";
        throw new FormatException(
            $"{damaged.Count} damaged line{(damaged.Count == 1 ? "" : "s")}, so the history cannot be checked. "
            + $"{string.Join("; ", damaged.Take(Named))}{more}");
    }

    private static List<HistoryEvent> Read(TextReader reader, EventCollector events, out List<string> damaged)
    {
        ArgumentNullException.ThrowIfNull(reader);
        damaged = [];
        for (var line = 1; reader.ReadLine() is { } text; line++)
        {
            try
            {
                if (EventIn(text) is { } found)
                    events.Add(ReadEvent(found, events.Count));
            }
            catch (FormatException error)
            {
                damaged.Add($"Line {line}: {error.Message}");
            }
        }

        return events.Events;
    }

    /// <summary>Extracts the event text from a line, or returns null if it has none.</summary>
    /// <exception cref="FormatException">The line looks like an event with a damaged prefix.</exception>
    private static string? EventIn(string text)
    {
        const int Shown = 80;
        var logger = Logger().Match(text);
        var found = logger.Success ? text[(logger.Index + logger.Length)..] : text;
        if (StartOfEvent().IsMatch(found) || (logger.Success && (TypeOfEvent().IsMatch(found) || OnlyProcess().IsMatch(found))))
            return found;
        return TypeOfEvent().IsMatch(text) || CutOff().IsMatch(text) || text.Contains('\0', StringComparison.Ordinal)
            ? throw new FormatException($"'{text[..Math.Min(Shown, text.Length)]}' may have been an event")
            : null;
    }

    private static HistoryEvent ReadEvent(string text, long index)
    {
        var fields = text.Split((char[]?)null, Fields, StringSplitOptions.RemoveEmptyEntries);
        var isNemesis = fields is [":nemesis", ..];
        if (fields.Length < Fields || fields[1][0] != ':' || (fields[2][0] != ':' && !isNemesis))
            throw new FormatException("expected process, :type, :function and value");
        var process = HistoryEvent.Nemesis;
        if (!isNemesis && !int.TryParse(fields[0], NumberStyles.None, CultureInfo.InvariantCulture, out process))
            throw new FormatException($"'{fields[0]}' is not a process ID");
        var type = EventFields.ReadType(fields[1][1..]);

        // Nemesis values are free-form and no checker reads them, so keep them as text.
        var (value, error) = isNemesis ? (JsonValue.Create(fields[3]), null) : ReadValue(fields[3], type);
        return new HistoryEvent(index, Time: null, process, type, fields[2].TrimStart(':'), Key: null, value, error);
    }

    /// <summary>Parses a value and the error after it. A failed or unknown operation may have only an error.</summary>
    private static (JsonNode? Value, JsonNode? Error) ReadValue(string text, EventType type)
    {
        using var source = new StringReader(text);
        var edn = new EdnReader(source);
        JsonNode? value;
        try
        {
            edn.TryRead(out value);
        }
        catch (FormatException error)
        {
            throw new FormatException($"'{text}' is not a valid value", error);
        }

        if (type is EventType.Fail or EventType.Info && text[0] == ':')
            return (null, value);
        var rest = edn.Rest.Trim();
        if (type is EventType.Invoke or EventType.Ok && rest is [not (':' or '[' or '{' or '"'), ..])
            throw new FormatException($"unexpected '{rest}' after the value");
        return (value, rest.Length == 0 ? null : JsonValue.Create(rest.TrimStart(':')));
    }

    [GeneratedRegex(@"(^|\s)jepsen\.(util|print)(:| -)?(\s+|$)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Logger();

    [GeneratedRegex(@"^\s*(\d+|:nemesis)\s+:", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex StartOfEvent();

    [GeneratedRegex(@"^\s*(\d+|:nemesis)?\s*$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex OnlyProcess();

    /// <summary>Matches an event type. A type inside a logged map is followed by a comma, so it does not match.</summary>
    [GeneratedRegex(@"(^|\s):(invoke|ok|fail|info)(\s|$)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TypeOfEvent();

    /// <summary>A line that ends before or in the name of its logger.</summary>
    [GeneratedRegex(
        @"^(\d\S* \S+\s+)?INFO\s*(\[[^\]]*|(\[[^\]]*\]\s*)?(j|je|jep[^-:]*)?( -\s*\S*)?)$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex CutOff();
}
