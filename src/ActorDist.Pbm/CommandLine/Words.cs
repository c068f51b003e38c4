using System.Text;

namespace ActorDist.Pbm.CommandLine;

/// <summary>Splits an interactive line as a shell would: blanks separate, single and double quotes keep blanks, a backslash escapes.</summary>
internal static class Words
{
    /// <exception cref="UsageException">A quote is not closed, or the line would lose characters that were meant as data.</exception>
    public static IReadOnlyList<string> Split(string line) =>
        Read(line, out _, out var error) is var words && error is null ? words : throw new UsageException(error);

    /// <summary>Splits an incomplete line, allowing an unclosed quote.</summary>
    public static IReadOnlyList<string> SplitOpen(string line) => Read(line, out _, out _);

    /// <summary>The index at which the word being typed starts.</summary>
    public static int LastStart(string line)
    {
        Read(line, out var start, out _);
        return start;
    }

    /// <summary>Removes a word's quotes and escapes.</summary>
    public static string Unquote(string word) => Read(word, out _, out _) is [var meant, ..] ? meant : "";

    /// <summary>Escapes a word's white space, quotes and backslashes.</summary>
    public static string Quote(string word)
    {
        if (!word.Any(IsSpecial))
            return word;
        var typed = new StringBuilder();
        foreach (var c in word)
            typed.Append(IsSpecial(c) ? $"\\{c}" : $"{c}");
        return typed.ToString();
    }

    private static bool IsSpecial(char c) => char.IsWhiteSpace(c) || c is '\\' or '"' or '\'';

    /// <summary>Whether a double quote between these parts of a word looks like the start of a JSON string.</summary>
    private static bool IsInJson(ReadOnlySpan<char> before, ReadOnlySpan<char> after, bool isQuoted) => isQuoted
        ? before.TrimEnd() is [.., '{' or '['] && after is [var next, ..] && char.IsLetterOrDigit(next)
        : before is ['{' or '[', ..] or [.., '{' or '['];

    private static List<string> Read(string line, out int start, out string? error)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        (var inWord, var quote, var opened, start, error) = (false, '\0', 0, line.Length, null);
        for (var i = 0; i < line.Length; i++)
        {
            var c = line[i];
            if (!inWord && !char.IsWhiteSpace(c))
                (inWord, start) = (true, i);
            if (c == '\\' && quote == '\0' && i + 1 == line.Length)
                error ??= $"column {i + 1}: the line ends with a backslash. Write each command on one line";
            if (c == '"' && quote != '\'' && IsInJson(line.AsSpan(start..i), line.AsSpan(i + 1), isQuoted: quote == '"'))
                error ??= $"column {i + 1}: this double quote would be removed. Enclose JSON in single quotes";
            if (c == '\\' && i + 1 < line.Length && (quote == '\0' || quote == '"' && line[i + 1] is '"' or '\\' or '$' or '`'))
            {
                word.Append(line[++i]);
            }
            else if (quote != '\0')
            {
                if (c == quote)
                    quote = '\0';
                else
                    word.Append(c);
            }
            else if (c is '"' or '\'')
            {
                (quote, opened) = (c, i);
            }
            else if (!char.IsWhiteSpace(c))
            {
                word.Append(c);
            }
            else if (inWord)
            {
                words.Add(word.ToString());
                word.Clear();
                (inWord, start) = (false, line.Length);
            }
        }

        if (quote != '\0')
            error ??= $"column {opened + 1}: the quote {quote} is not closed";
        if (inWord)
            words.Add(word.ToString());
        return words;
    }
}
