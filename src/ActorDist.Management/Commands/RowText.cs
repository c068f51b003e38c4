using System.Globalization;
using System.Runtime.CompilerServices;

namespace ActorDist.Management.Commands;

/// <summary>
/// Formats an output row, as in <c>RowText.Of($"{name} | {value}")</c>. Interpolated values are escaped, so they cannot break the row.
/// </summary>
internal static class RowText
{
    /// <summary>The row, in the invariant culture.</summary>
    public static string Of(Holes row) => row.ToString();

    /// <summary>An interpolated string handler that escapes its values.</summary>
    [InterpolatedStringHandler]
    public readonly struct Holes(int literalLength, int formattedCount)
    {
        private readonly System.Text.StringBuilder _row = new(literalLength + (formattedCount * 16));

        /// <summary>Appends literal text unchanged.</summary>
        public void AppendLiteral(string text) => _row.Append(text);

        /// <summary>Appends an escaped value.</summary>
        public void AppendFormatted<T>(T value, string? format = null) => _row.Append(TerminalText.Escape(
            (value is IFormattable formattable ? formattable.ToString(format, CultureInfo.InvariantCulture) : value?.ToString()) ?? ""));

        /// <inheritdoc/>
        public override string ToString() => _row.ToString();
    }
}
