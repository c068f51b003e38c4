namespace ActorDist.Pbm.Interactive;

/// <summary>
/// The command history, stored in <c>PBM_HISTORY</c> or else <c>~/.pbm_history</c>. Lines with a token are not stored. File errors are
/// ignored.
/// </summary>
internal sealed class History
{
    private const int MaxLines = 1000;
    private readonly List<string> _lines;
    private readonly string _path;

    private History(string path, List<string> lines) => (_path, _lines) = (path, lines);

    public IReadOnlyList<string> Lines => _lines;

    public static History Load() => Load(
        Environment.GetEnvironmentVariable("PBM_HISTORY") is { Length: > 0 } path
            ? path
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".pbm_history"));

    public static History Load(string path)
    {
        try
        {
            return new History(path, File.Exists(path) ? [.. File.ReadLines(path).TakeLast(MaxLines)] : []);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return new History(path, []);
        }
    }

    public void Add(string line)
    {
        if (line.Contains("--token", StringComparison.Ordinal) || (_lines.Count > 0 && string.Equals(_lines[^1], line, StringComparison.Ordinal)))
            return;
        _lines.Add(line);
        try
        {
            if (_lines.Count > MaxLines)
            {
                _lines.RemoveRange(0, _lines.Count - MaxLines);
                File.WriteAllLines(_path, _lines);
            }
            else
            {
                File.AppendAllLines(_path, [line]);
            }
        }
        catch (Exception unwritable) when (unwritable is IOException or UnauthorizedAccessException)
        {
            // The line stays in this session's history.
        }
    }
}
