using System.Text;
using System.Text.Json;

namespace ActorDist.Cluster.Transactions;

/// <summary>Reads the words of <see cref="TransactionText"/>. A method returns null if its word is missing.</summary>
internal sealed class TransactionScanner(string text)
{
    private byte[]? _utf8;

    public int Position { get; set; }

    /// <summary>Whether only blanks remain before the next semicolon or line break.</summary>
    public bool IsAtEndOfItem => Skip(Position, c => char.IsWhiteSpace(c) && !IsSeparator(c)) is var at && IsSeparator(At(at));

    /// <summary>Moves to the next step or condition. False at the end of the text.</summary>
    public bool NextItem() => (Position = Skip(Position, EndsWord)) < text.Length;

    /// <summary>The next word with any quotes left in it.</summary>
    public string? Raw() => Take(c => !EndsWord(c));

    public string? Keyword() => Take(c => !EndsWord(c) && !IsOperator(c))?.ToLowerInvariant();

    public string? Operator() => Take(IsOperator);

    /// <summary>Quotes delimit a word only if it starts with one. Anywhere else they are data.</summary>
    public string? Word(bool endsAtOperator = false)
    {
        var start = Position = Skip(Position, char.IsWhiteSpace);
        if (At(start) is '\'' or '"')
        {
            var quoted = Quoted();
            return IsEnd() ? quoted : throw Error(Position, "text follows a closing quote. Enclose the value in the other kind of quote");
        }

        while (!IsEnd())
            Position++;
        return text.AsSpan(start..Position).Count('"') % 2 == 1
            ? throw Error(start, "a double quote is not closed. Enclose the whole value in single quotes")
            : Position > start ? text[start..Position] : null;

        bool IsEnd() => EndsWord(At(Position))
            || endsAtOperator && IsOperator(At(Position)) && (At(Position) != '!' || IsOperator(At(Position + 1)));
    }

    /// <summary>A word, or a JSON object or array exactly as typed.</summary>
    public byte[]? Value()
    {
        Position = Skip(Position, char.IsWhiteSpace);
        if (At(Position) is not ('{' or '[') || Json() is not { } json || !EndsWord(At(Position + json.Length)))
            return Word() is { } word ? Encoding.UTF8.GetBytes(word) : null;
        Position += json.Length;
        return Encoding.UTF8.GetBytes(json);
    }

    /// <summary>An error that quotes the step or condition at a position.</summary>
    public FormatException Invalid(int start, string message)
    {
        const int Shown = 80;
        var item = text[start..Skip(start, c => !IsSeparator(c))].TrimEnd();
        return Error(start, $"'{(item.Length > Shown ? $"{item[..Shown]}..." : item)}' {message}");
    }

    private static bool IsSeparator(char c) => c is ';' or '\r' or '\n';

    private static bool EndsWord(char c) => c == ';' || char.IsWhiteSpace(c);

    private static bool IsOperator(char c) => c is '=' or '!' or '<' or '>';

    private char At(int position) => position < text.Length ? text[position] : ';';

    private int Skip(int from, Func<char, bool> skips)
    {
        while (from < text.Length && skips(text[from]))
            from++;
        return from;
    }

    private string? Take(Func<char, bool> belongs)
    {
        var start = Skip(Position, char.IsWhiteSpace);
        Position = Skip(start, belongs);
        return Position > start ? text[start..Position] : null;
    }

    /// <summary>
    /// Reads a quoted word, joining parts in alternating quotes as a shell does. A doubled quote ends the word, because SQL and shells
    /// disagree on its meaning.
    /// </summary>
    private string Quoted()
    {
        var word = new StringBuilder();
        for (var quote = At(Position); At(Position) == quote; quote = quote == '"' ? '\'' : '"')
        {
            var end = text.IndexOf(quote, Position + 1);
            if (end < 0)
                throw Error(Position, $"the quote {quote} is not closed");
            word.Append(text.AsSpan((Position + 1)..end));
            Position = end + 1;
        }

        return word.ToString();
    }

    private string? Json()
    {
        var rest = (_utf8 ??= Encoding.UTF8.GetBytes(text)).AsSpan(Encoding.UTF8.GetByteCount(text.AsSpan(0, Position)));
        var reader = new Utf8JsonReader(rest);
        try
        {
            return reader.Read() && reader.TrySkip() ? Encoding.UTF8.GetString(rest[..(int)reader.BytesConsumed]) : null;
        }
        catch (JsonException)
        {
            // An ordinary word, such as [draft].
            return null;
        }
    }

    private FormatException Error(int position, string message)
    {
        var before = text[..position].ReplaceLineEndings("\n").AsSpan();
        return new FormatException($"line {before.Count('\n') + 1}, column {before.Length - before.LastIndexOf('\n')}: {message}");
    }
}
