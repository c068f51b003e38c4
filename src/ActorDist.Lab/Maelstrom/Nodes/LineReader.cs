using System.Text;

namespace ActorDist.Lab.Maelstrom.Nodes;

/// <summary>Reads lines from an untrusted program, truncating those that are too long.</summary>
internal sealed class LineReader(TextReader reader)
{
    /// <summary>The maximum line length in characters.</summary>
    public const int LongestLine = 16 * 1024 * 1024;

    private readonly char[] _buffer = new char[16 * 1024];
    private readonly StringBuilder _line = new();
    private int _next;
    private int _end;

    /// <summary>Returns the next line without its terminator, or null at the end of the stream.</summary>
    public async Task<string?> ReadAsync()
    {
        while (true)
        {
            var found = _buffer.AsSpan(_next.._end).IndexOf('\n');
            var taken = found < 0 ? _end - _next : found;
            _line.Append(_buffer, _next, Math.Min(taken, LongestLine - _line.Length));
            _next += found < 0 ? taken : found + 1;
            if (found >= 0)
                return Take();
            (_next, _end) = (0, await reader.ReadAsync(_buffer));
            if (_end == 0)
                return _line.Length > 0 ? Take() : null;
        }
    }

    private string Take()
    {
        var line = _line.ToString().TrimEnd('\r');
        _line.Clear();
        return line;
    }
}
