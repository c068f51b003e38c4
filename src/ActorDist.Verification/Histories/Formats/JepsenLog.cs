using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// The lines that Jepsen logs while it runs, <c>INFO [TIME] jepsen worker 0 - jepsen.util 0 :invoke :read nil</c> in any of the forms
/// that they have had since 2014 (Porcupine's etcd histories are of the oldest), and its <c>history.txt</c>, where the event stands alone.
/// </summary>
public static partial class JepsenLog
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

    /// <summary>The same with a message that counts all damaged lines: without them the others can say anything.</summary>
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

    /// <summary>The event in a line; null where it has none.</summary>
    /// <exception cref="FormatException">It had one, and the part before it is damaged.</exception>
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

        // What the nemesis did may be written in any way, and no judge asks.
        var (value, error) = isNemesis ? (JsonValue.Create(fields[3]), null) : ReadValue(fields[3], type);
        return new HistoryEvent(index, Time: null, process, type, fields[2].TrimStart(':'), Key: null, value, error);
    }

    /// <summary>The value, and the error behind it. What failed or is unknown may have its error in the place of the value.</summary>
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

    /// <summary>In maps that are logged the type stands behind its name, and a comma behind it.</summary>
    [GeneratedRegex(@"(^|\s):(invoke|ok|fail|info)(\s|$)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TypeOfEvent();

    /// <summary>A line that ends before or in the name of its logger.</summary>
    [GeneratedRegex(
        @"^(\d\S* \S+\s+)?INFO\s*(\[[^\]]*|(\[[^\]]*\]\s*)?(j|je|jep[^-:]*)?( -\s*\S*)?)$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex CutOff();
}
