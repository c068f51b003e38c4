using System.Globalization;
using System.Runtime.CompilerServices;
using ActorDist.Terminal;

namespace ActorDist.Cluster.Commands;

/// <summary>Writes one row of an answer, such as <c>RowText.Of($"{name} | {value}")</c>: whatever stands in the holes stays text within this row.</summary>
public static class RowText
{
    /// <summary>The row, in the invariant culture.</summary>
    public static string Of(Holes row) => row.ToString();

    /// <summary>Escapes what is put into the holes.</summary>
    [InterpolatedStringHandler]
    public readonly struct Holes(int literalLength, int formattedCount)
    {
        private readonly System.Text.StringBuilder _row = new(literalLength + (formattedCount * 16));

        /// <summary>The row's own text.</summary>
        public void AppendLiteral(string text) => _row.Append(text);

        /// <summary>What stands in a hole.</summary>
        public void AppendFormatted<T>(T value, string? format = null) => _row.Append(TerminalText.Escape(
            (value is IFormattable formattable ? formattable.ToString(format, CultureInfo.InvariantCulture) : value?.ToString()) ?? ""));

        /// <inheritdoc/>
        public override string ToString() => _row.ToString();
    }
}
