using System.Text;

namespace ActorDist.Pbm.Output;

/// <summary>Aligns rows of the form <c>a | b | c</c> into columns for a terminal.</summary>
internal static class Columns
{
    private const string Bar = " | ";

    /// <summary>A longer cell shifts the rest of its own row instead of widening the column.</summary>
    private const int Widest = 60;

    /// <summary>Aligns each run of rows that have the same number of cells.</summary>
    public static string Align(string text)
    {
        if (!text.Contains('\n', StringComparison.Ordinal) || !text.Contains(Bar, StringComparison.Ordinal))
            return text;
        var rows = text.Split('\n').Select(row => row.Split(Bar)).ToArray();
        var aligned = new StringBuilder(text.Length * 2);
        for (int first = 0, end; first < rows.Length; first = end)
        {
            for (end = first + 1; end < rows.Length && rows[end].Length == rows[first].Length;)
                end++;
            var table = rows.AsSpan(first, end - first);
            var widths = new int[table[0].Length - 1];
            foreach (var row in table)
            {
                for (var cell = 0; cell < widths.Length; cell++)
                    widths[cell] = Math.Max(widths[cell], row[cell].Length <= Widest ? row[cell].Length : 0);
            }

            foreach (var row in table)
            {
                for (var cell = 0; cell < widths.Length; cell++)
                    aligned.Append(row[cell].PadRight(widths[cell])).Append(Bar);
                aligned.Append(row[^1]).Append('\n');
            }
        }

        return aligned.ToString(0, aligned.Length - 1);
    }
}
