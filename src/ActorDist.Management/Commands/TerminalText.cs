using System.Globalization;
using System.Text;

namespace ActorDist.Management.Commands;

/// <summary>
/// Makes user data safe to print on a terminal. Control characters and bidirectional overrides can change the display, so they are escaped,
/// as in <c>\r</c> or <c>\u001b</c>.
/// </summary>
internal static class TerminalText
{
    /// <summary>Escapes text, including its line feeds.</summary>
    public static string Escape(string text) => Escape(text, keepsRows: false);

    /// <summary>Escapes text but keeps its line feeds.</summary>
    public static string EscapeRows(string rows) => Escape(rows, keepsRows: true);

    private static string Escape(string text, bool keepsRows)
    {
        var first = 0;
        while (first < text.Length && IsPrinted(text[first], keepsRows))
            first++;
        if (first == text.Length)
            return text;
        var escaped = new StringBuilder(text, 0, first, text.Length + 16);
        foreach (var unit in text.AsSpan(first))
        {
            _ = unit switch
            {
                _ when IsPrinted(unit, keepsRows) => escaped.Append(unit),
                '\n' => escaped.Append("\\n"),
                '\r' => escaped.Append("\\r"),
                '\t' => escaped.Append("\\t"),
                _ => escaped.Append(CultureInfo.InvariantCulture, $"\\u{(int)unit:x4}"),
            };
        }

        return escaped.ToString();
    }

    private static bool IsPrinted(char unit, bool keepsRows) => unit switch
    {
        '\n' => keepsRows,
        '\u2028' or '\u2029' or (>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069') => false,
        _ => !char.IsControl(unit),
    };
}
