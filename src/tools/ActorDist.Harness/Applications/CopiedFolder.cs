using System.Text.Json;
using ActorDist.Management.Files;

namespace ActorDist.Harness.Applications;

/// <summary>
/// A folder that gets its files from each build, and in which the application also writes. A record beside it lists the copies, so an
/// update replaces or deletes only a file that the lab made and the application has not changed.
/// </summary>
internal sealed class CopiedFolder(string folder)
{
    /// <summary>SQLite keeps commits, or the means to undo half of one, in these files beside a database.</summary>
    private static readonly string[] LogSuffixes = ["-wal", "-journal"];

    public string RecordFile => $"{folder}-copies.json";

    /// <summary>Brings the folder up to date. The application must not be running.</summary>
    /// <returns>The files that have changed in the source, but stay as the application wrote them.</returns>
    public IReadOnlyList<string> UpdateFrom(string source)
    {
        var earlier = ReadRecord();
        var entries = FileTree.Of(source);
        Directory.CreateDirectory(folder);
        foreach (var (name, copy) in earlier)
        {
            if (entries.GetValueOrDefault(name) is not FileInfo && IsUntouched(name, copy) && !HasOwnLog(name, earlier))
                File.Delete(PathOf(name));
        }

        var record = new Dictionary<string, Copy>(StringComparer.Ordinal);
        List<string> kept = [];
        foreach (var (name, entry) in entries)
        {
            if (entry is DirectoryInfo)
            {
                Directory.CreateDirectory(PathOf(name));
                continue;
            }

            var stamp = FileTree.StampOf(entry.FullName);
            var copy = earlier.GetValueOrDefault(name);
            if (copy is null || !string.Equals(copy.Source, stamp, StringComparison.Ordinal))
            {
                var mayReplace = !HasOwnLog(name, earlier) && MayReplace(name, copy, entry.FullName, record);
                if (!mayReplace)
                    kept.Add(name);
                copy = new Copy(stamp, mayReplace ? Replace(name, entry.FullName) : null);
            }

            record[name] = copy;
        }

        AtomicFile.WriteAllText(RecordFile, JsonSerializer.Serialize(record));
        return kept;
    }

    private Dictionary<string, Copy> ReadRecord() => Directory.Exists(folder) && new FileInfo(RecordFile) is { Exists: true, Length: > 0 }
        ? JsonSerializer.Deserialize<Dictionary<string, Copy>>(File.ReadAllText(RecordFile))!
        : [];

    private string PathOf(string name) => Path.Combine(folder, name);

    private bool IsUntouched(string name, Copy? copy) =>
        string.Equals(copy?.Placed, FileTree.StampOf(PathOf(name)), StringComparison.Ordinal);

    private bool HasOwnLog(string name, Dictionary<string, Copy> record) => LogSuffixes.Select(suffix => name + suffix)
        .Any(log => File.Exists(PathOf(log)) && !IsUntouched(log, record.GetValueOrDefault(log)));

    private bool MayReplace(string name, Copy? copy, string source, Dictionary<string, Copy> record)
    {
        if (File.Exists(PathOf(name)))
            return IsUntouched(name, copy) || HaveSameBytes(source, PathOf(name));

        // A companion such as orders.db-wal would corrupt the node's own orders.db.
        var dash = name.LastIndexOf('-');
        return dash < 0 || !record.TryGetValue(name[..dash], out var main) || IsUntouched(name[..dash], main);
    }

    private static bool HaveSameBytes(string one, string other) =>
        new FileInfo(one).Length == new FileInfo(other).Length && File.ReadAllBytes(one).AsSpan().SequenceEqual(File.ReadAllBytes(other));

    /// <summary>An interrupted copy must not leave half a file, which would look like the application's own.</summary>
    private string Replace(string name, string source)
    {
        var partial = $"{folder}-partial";
        File.Copy(source, partial, overwrite: true);
        File.Move(partial, PathOf(name), overwrite: true);
        return FileTree.StampOf(PathOf(name));
    }

    /// <param name="Source">The stamp of the build's file.</param>
    /// <param name="Placed">The stamp of the copy when it was made, or null if the application's file stayed.</param>
    private sealed record Copy(string Source, string? Placed);
}
