using ActorDist.Management.Files;

namespace ActorDist.Pbm.Interactive;

/// <summary>
/// The command history, stored in <c>PBM_HISTORY</c> or else <c>~/.pbm_history</c>. It holds values, so it is private. Lines with a
/// token are not stored. File errors are ignored.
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
            List<string> lines = File.Exists(path) ? [.. File.ReadLines(path).TakeLast(MaxLines)] : [];
            if (lines.Count > 0)
                PrivatePath.TryRestrict(path);
            return new History(path, lines);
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
                Write(FileMode.Create, _lines);
            }
            else
            {
                Write(FileMode.Append, [line]);
            }
        }
        catch (Exception unwritable) when (unwritable is IOException or UnauthorizedAccessException)
        {
            // The line stays in this session's history.
        }
    }

    private void Write(FileMode mode, List<string> lines)
    {
        using var file = PrivatePath.OpenFile(_path, mode, FileShare.Read);
        using var writer = new StreamWriter(file);
        lines.ForEach(writer.WriteLine);
        writer.Flush();

        // A device such as /dev/null stays empty, and must keep its mode.
        if (file is { CanSeek: true, Length: > 0 })
            PrivatePath.TryRestrict(_path);
    }
}
