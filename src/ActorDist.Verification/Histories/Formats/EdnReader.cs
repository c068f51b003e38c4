using System.Globalization;
using System.Numerics;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>
/// Reads the EDN that histories are written in, as JSON nodes: keywords and symbols become strings without colon, vectors, lists and
/// sets arrays, tags are dropped. Comments, <c>#_</c> and commas are handled.
/// </summary>
internal sealed class EdnReader(TextReader source)
{
    private const int DeepestNesting = 64;

    private char[] _text = new char[64];
    private int _length;
    private int _discardedLines;
    private int _at;
    private int _depth;

    /// <summary>The unread text.</summary>
    public string Rest => new string(_text, _at, _length - _at) + source.ReadToEnd();

    /// <summary>Reads all values, and the items of top-level sequences, one at a time.</summary>
    public IEnumerable<JsonNode?> ReadItems()
    {
        for (SkipBlank(); Has(0); SkipBlank())
        {
            if (_text[_at] is '[' or '(')
            {
                var close = _text[_at] == '[' ? ']' : ')';
                Enter();
                while (!TryClose(close))
                    yield return ReadItem();
                continue;
            }

            var value = ReadItem();
            foreach (var item in value as IEnumerable<JsonNode?> ?? [value])
                yield return item;
        }
    }

    /// <summary>Reads the next value. Returns false at the end of the text.</summary>
    /// <exception cref="FormatException">The text is not valid EDN. The message gives the line number.</exception>
    public bool TryRead(out JsonNode? value)
    {
        SkipBlank();
        value = null;
        if (!Has(0))
            return false;
        value = ReadValue();
        return true;
    }

    private JsonNode? ReadItem()
    {
        if (_at > _length / 2)
        {
            _discardedLines += _text.AsSpan(0, _at).Count('\n');
            _text.AsSpan(_at.._length).CopyTo(_text);
            (_length, _at) = (_length - _at, 0);
        }

        return ReadValue();
    }

    /// <summary>Whether there is a character at an offset from the current one.</summary>
    private bool Has(int offset) => _at + offset < _length || Fill(offset);

    private bool Fill(int offset)
    {
        if (_length == _text.Length)
            Array.Resize(ref _text, 2 * _length);
        var read = source.Read(_text, _length, _text.Length - _length);
        _length += read;
        return read > 0 && Has(offset);
    }

    private JsonNode? ReadValue()
    {
        SkipBlank();
        if (!Has(0))
            throw Error("the text ends inside a value");
        switch (_text[_at])
        {
            case '[':
                return ReadSequence(']');
            case '(':
                return ReadSequence(')');
            case '{':
                return ReadMap();
            case '"':
                return JsonValue.Create(ReadString());
            case '#':
                return ReadTagged();
            case ']' or ')' or '}':
                throw Error($"unmatched '{_text[_at]}'");
            default:
                return ReadToken();
        }
    }

    private JsonNode? ReadTagged()
    {
        _at++;
        if (Has(0) && _text[_at] == '{')
            return ReadSequence('}');
        if (Has(0) && _text[_at] == '#')
            return ReadToken();
        ReadToken();
        return ReadPrefixed();
    }

    /// <summary>Reads the value after a tag or a discard mark. A chain of them recurses, so it counts as nesting.</summary>
    private JsonNode? ReadPrefixed()
    {
        Descend();
        var value = ReadValue();
        _depth--;
        return value;
    }

    private JsonArray ReadSequence(char close)
    {
        Enter();
        var array = new JsonArray();
        while (!TryClose(close))
            array.Add(ReadValue());
        return array;
    }

    private JsonObject ReadMap()
    {
        Enter();
        var map = new JsonObject();
        while (!TryClose('}'))
        {
            var key = ReadValue();
            var name = key is JsonValue value && value.TryGetValue<string>(out var keyword) ? keyword : key?.ToJsonString() ?? "nil";
            if (TryClose('}'))
                throw Error($"the map has no value for '{name}'");
            if (!map.TryAdd(name, ReadValue()))
                throw Error($"the map has '{name}' twice");
        }

        return map;
    }

    private void Enter()
    {
        _at++;
        Descend();
    }

    private void Descend()
    {
        if (++_depth > DeepestNesting)
            throw Error($"nesting is deeper than {DeepestNesting}");
    }

    private bool TryClose(char close)
    {
        SkipBlank();
        if (!Has(0))
            throw Error($"the text ends before '{close}'");
        if (_text[_at] != close)
            return false;
        _at++;
        _depth--;
        return true;
    }

    private string ReadString()
    {
        var result = new StringBuilder();
        for (_at++; Has(0); _at++)
        {
            switch (_text[_at])
            {
                case '"':
                    _at++;
                    return result.ToString();
                case '\\' when Has(1):
                    result.Append(ReadEscape());
                    break;
                default:
                    result.Append(_text[_at]);
                    break;
            }
        }

        throw Error("the text ends inside a string");
    }

    private char ReadEscape()
    {
        const int HexDigits = 4;
        switch (_text[++_at])
        {
            case 'n':
                return '\n';
            case 't':
                return '\t';
            case 'b':
                return '\b';
            case 'f':
                return '\f';
            case 'r':
                return '\r';
            case '"':
                return '"';
            case '\\':
                return '\\';
            case 'u' when Has(HexDigits) && TryReadHex(_text.AsSpan(_at + 1, HexDigits), out var code):
                _at += HexDigits;
                return (char)code;
            default:
                throw Error($"invalid escape sequence '\\{_text[_at]}' in a string");
        }
    }

    private static bool TryReadHex(ReadOnlySpan<char> digits, out ushort code) =>
        ushort.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out code);

    private JsonValue? ReadToken()
    {
        var start = _at;
        while (Has(0) && !IsBlank(_text[_at]) && !"[](){}\";".Contains(_text[_at], StringComparison.Ordinal))
            _at++;
        var token = new string(_text, start, _at - start);
        if (token.Length == 0)
            throw Error(Has(0) ? $"unexpected character '{_text[_at]}'" : "the text ends inside a value");
        if (token[0] == ':')
            return JsonValue.Create(token[1..]);
        if (char.IsAsciiDigit(token[^1]) || token[^1] is 'N' or 'M')
        {
            var digits = token.TrimEnd('N', 'M');
            if (long.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var integer))
                return JsonValue.Create(integer);
            if (BigInteger.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var large))
                return JsonNode.Parse(large.ToString(CultureInfo.InvariantCulture))!.AsValue();
            if (double.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var real))
                return double.IsFinite(real) ? JsonValue.Create(real) : throw Error($"the number '{token}' is out of range");
        }

        return token switch
        {
            "nil" => null,
            "true" => JsonValue.Create(true),
            "false" => JsonValue.Create(false),
            _ => JsonValue.Create(token),
        };
    }

    private void SkipBlank()
    {
        while (Has(0))
        {
            if (IsBlank(_text[_at]))
            {
                _at++;
            }
            else if (_text[_at] == ';')
            {
                while (Has(0) && _text[_at] != '\n')
                    _at++;
            }
            else if (_text[_at] == '#' && Has(1) && _text[_at + 1] == '_')
            {
                _at += 2;
                ReadPrefixed();
            }
            else
            {
                return;
            }
        }
    }

    private static bool IsBlank(char character) => character == ',' || char.IsWhiteSpace(character);

    private FormatException Error(string message) =>
        new($"Line {1 + _discardedLines + _text.AsSpan(0, Math.Min(_at, _length)).Count('\n')}: {message}.");
}
