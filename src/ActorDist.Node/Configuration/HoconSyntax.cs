namespace ActorDist.Node.Configuration;

/// <summary>
/// Checks all of a HOCON text before Akka parses it. Akka's parser stops silently at a stray brace, skips tokens that it does not expect,
/// and loops for ever on some lists. Errors give a position but never quote the text, which may hold secrets.
/// </summary>
internal sealed class HoconSyntax
{
    private const string Reserved = "$\"{}[]:=,#`^?!@*&\\";
    private const string TripleQuote = "\"\"\"";
    private const string QuoteAdvice = "Put values with special characters in double quotes, and each setting on its own line";
    private const string MissingValue = "expected a value. Write \"\" for an empty one";
    private const int MaxDepth = 64;

    private readonly string _text;
    private readonly char[] _output;
    private readonly string _source;
    private readonly bool _isFile;
    private int _at;

    private HoconSyntax(string text, string source, bool isFile) =>
        (_text, _output, _source, _isFile) = (text, text.ToCharArray(), source, isFile);

    private bool AtEnd => _at >= _text.Length;

    private char Next => AtEnd ? '\n' : _text[_at];

    private bool AtComment => Next == '#' || At("//");

    private bool AtWord => !char.IsWhiteSpace(Next) && !AtComment && !Reserved.Contains(Next, StringComparison.Ordinal);

    /// <summary>Replaces separating commas with line breaks, because Akka accepts commas only in some places.</summary>
    /// <exception cref="SettingException">The text is malformed.</exception>
    public static string Normalize(string text, string source, bool isFile)
    {
        var syntax = new HoconSyntax(text, source, isFile);
        syntax.Document();
        return new string(syntax._output) + "\n";
    }

    private void Document()
    {
        SkipBlank();
        if (Next == '{')
            Block(depth: 0);
        else
            Items(Field, depth: 0);
        SkipBlank();
        if (!AtEnd)
            throw Error(Next is '}' or ']' ? $"unmatched '{Next}'. Remove the extra one, here or above" : "text follows the final '}'");
    }

    private void Block(int depth)
    {
        var (start, close) = (_at, Next == '{' ? '}' : ']');
        _at++;
        Items(close == '}' ? Field : Value, Deeper(depth));
        if (Next != close)
            throw AtEnd ? Error($"this '{_text[start]}' has no closing '{close}'", start) : Error($"expected '{close}'");
        _at++;
    }

    private void Items(Action<int> item, int depth)
    {
        for (SkipBlank(); !AtEnd && Next is not ('}' or ']'); SkipBlank())
        {
            item(depth);
            SkipBlank();
            if (Next == ',')
                _output[_at++] = '\n';
        }
    }

    private void Field(int depth)
    {
        var start = _at;
        for (Key(); Next == '.'; Key())
        {
            depth = Deeper(depth);
            _at++;
        }

        SkipBlank();
        if (Next == '{')
        {
            Block(depth);
            return;
        }

        if (Next is not ('=' or ':'))
        {
            var isInclude = _text.AsSpan(start).StartsWith("include ", StringComparison.Ordinal);
            throw Error(isInclude ? "include is not supported. Copy the settings here" : "expected '=' or '{' after this name", start);
        }

        var separator = _at++;
        SkipBlank();

        // A value may start on a later line, so the next setting would be taken for the missing value.
        var isOnLaterLine = _text.AsSpan(separator, _at - separator).Contains('\n');
        if (isOnLaterLine && (AtEnd || Next == '}' || AtSetting()))
            throw Error(MissingValue, separator);
        Value(depth);
    }

    /// <summary>Looks ahead for a name and its separator. A colon without a space more likely belongs to an unquoted address.</summary>
    private bool AtSetting()
    {
        var start = _at;
        for (; AtWord || Next == '"'; SkipSpaces())
            TextPart();
        var isSetting = _at > start && (Next is '=' or '{' || At(": "));
        _at = start;
        return isSetting;
    }

    private void Key()
    {
        SkipSpaces();
        if (Next == '"')
        {
            Quoted();
            SkipSpaces();
            return;
        }

        if (!AtWord || Next == '.')
            throw Error("expected the name of a setting");
        while ((AtWord && Next != '.') || Next is ' ' or '\t')
            _at++;
    }

    private void Value(int depth)
    {
        var (start, first) = (_at, Next);
        if (first is '\u201C' or '\u201D' or '\u201E' or '\u2018')
            throw Error("replace the typographic quotes with straight double quotes");
        if (first is '{' or '[')
        {
            for (; Next == first; SkipSpaces())
                Block(depth);
        }
        else
        {
            for (; AtWord || Next == '"'; SkipSpaces())
                TextPart();
        }

        if (At("${"))
            throw Error("${} substitution is not supported. Write the value itself");
        while (Next != '\n' && char.IsWhiteSpace(Next))
            _at++;
        if (Next is not ('\n' or ',' or '}' or ']') && !AtComment)
            throw Error($"unexpected character. {QuoteAdvice}");
        if (_at == start)
            throw Error(MissingValue);
    }

    private void TextPart()
    {
        if (At(TripleQuote))
        {
            var end = _text.IndexOf(TripleQuote, _at + TripleQuote.Length, StringComparison.Ordinal);
            _at = end >= 0 ? end + TripleQuote.Length : throw Error("this string has no closing quotes");
        }
        else if (Next == '"')
        {
            Quoted();
        }
        else
        {
            while (AtWord)
                _at++;
            if (AtComment && !_isFile)
                throw Error("'#' or '//' would start a comment and cut the value short. Put the value in double quotes");
        }
    }

    private void Quoted()
    {
        var start = _at++;
        for (; Next != '"'; _at++)
        {
            if (Next == '\n')
                throw Error("this string has no closing quote", start);
            if (Next != '\\')
                continue;
            _at++;
            var isUnicode = Next == 'u' && _at + 4 < _text.Length && _text.Substring(_at + 1, 4).All(char.IsAsciiHexDigit);
            if (!isUnicode && !"\"\\/bfnrt".Contains(Next, StringComparison.Ordinal))
                throw Error(@"unknown escape sequence. Write a backslash as \\");
        }

        _at++;
    }

    private void SkipSpaces()
    {
        while (Next is ' ' or '\t')
            _at++;
    }

    private void SkipBlank()
    {
        for (var inComment = false; !AtEnd; _at++)
        {
            inComment = Next != '\n' && (inComment || AtComment);
            if (!inComment && !char.IsWhiteSpace(Next))
                return;
        }
    }

    private bool At(string text) => _text.AsSpan(_at).StartsWith(text, StringComparison.Ordinal);

    private int Deeper(int depth) => depth < MaxDepth ? depth + 1 : throw Error($"settings are nested more than {MaxDepth} deep");

    private SettingException Error(string message, int? position = null)
    {
        var before = _text.AsSpan(0, position ?? _at);
        var place = _isFile ? $", line {before.Count('\n') + 1}, column {before.Length - before.LastIndexOf('\n')}" : "";
        return new SettingException($"{_source}{place}: {message}.");
    }
}
