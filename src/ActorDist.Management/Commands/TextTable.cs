using ActorDist.Cluster.Commands;

namespace ActorDist.Management.Commands;

/// <summary>An aligned table with headers, for <see cref="CommandResponse.OnTerminal"/>.</summary>
internal static class TextTable
{
    /// <summary>The maximum column width. A longer cell shifts the rest of its own row instead of widening the column.</summary>
    private const int MaxColumnWidth = 60;

    /// <summary>Escapes every cell and omits empty columns. A row may have fewer cells than there are headers.</summary>
    /// <returns>Null if there are no items.</returns>
    public static string? Of<T>(IEnumerable<T> items, string[] headers, Func<T, object?[]> cells)
    {
        var rows = items.Select(cells)
            .Select(row => headers.Select((_, i) => RowText.Of($"{row.ElementAtOrDefault(i)}")).ToArray()).ToList();
        if (rows.Count == 0)
            return null;
        var used = Enumerable.Range(0, headers.Length).Where(i => rows.Exists(row => row[i].Length > 0)).ToArray();
        rows.Insert(0, headers);
        var widths = headers.Select((_, i) => rows.Max(row => row[i].Length <= MaxColumnWidth ? row[i].Length : 0)).ToArray();
        return string.Join('\n', rows.Select(row => string.Join("  ", used.Select(i => row[i].PadRight(widths[i]))).TrimEnd(' ')));
    }

    /// <summary>A table with a single row.</summary>
    public static string? OfOne(string[] headers, object?[] cells) => Of<object?[]>([cells], headers, row => row);

    /// <summary>One row of a stream, below the headers if it is the first. It keeps empty columns, which later rows may fill.</summary>
    public static string Streamed(string[] headers, object?[] cells, bool isFirst)
    {
        var table = OfOne(headers, [.. cells.Select(cell => cell is null or "" ? " " : cell)])!;
        return isFirst ? table : table.Split('\n')[1];
    }

    /// <summary>Joins the parts that are not null, one below the other.</summary>
    public static string Lines(params string?[] parts) => string.Join('\n', parts.OfType<string>());

    /// <summary>The line below a table that lacks some nodes, or null if it has all.</summary>
    public static string? NoAnswerFrom(IEnumerable<string> nodes) =>
        string.Join(", ", nodes) is { Length: > 0 } names ? $"No answer from {names}." : null;

    /// <summary>Joins the notes that are not null into one cell.</summary>
    public static string Notes(params string?[] notes) => string.Join(", ", notes.OfType<string>());
}
