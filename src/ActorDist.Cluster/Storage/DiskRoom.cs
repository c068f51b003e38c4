using System.Globalization;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// How much room is left on the disk of a directory. Below a reserve no change is taken in: what is under way still fits, and nobody meets the end of
/// the disk in the middle of a write.
/// </summary>
/// <param name="path">The directory.</param>
/// <param name="keepFree">The reserve, in bytes; of a small disk a twentieth is enough. 0 for none.</param>
internal sealed class DiskRoom(string path, long keepFree)
{
    private const long LookEvery = 10;
    private const long Share = 20;
    private const double Mebi = 1024 * 1024;

    private readonly DriveInfo _disk = new(OperatingSystem.IsWindows() ? Path.GetPathRoot(Path.GetFullPath(path))! : path);
    private long _lookedAt = Environment.TickCount64 - LookEvery;
    private string? _shortage;

    /// <summary>Why nothing is taken in, for people; null where there is room. Looks at most a hundred times a second.</summary>
    public string? Shortage
    {
        get
        {
            var now = Environment.TickCount64;
            if (keepFree == 0 || now - Volatile.Read(ref _lookedAt) < LookEvery)
                return Volatile.Read(ref _shortage);
            Volatile.Write(ref _lookedAt, now);
            var shortage = Look();
            Volatile.Write(ref _shortage, shortage);
            return shortage;
        }
    }

    private string? Look()
    {
        try
        {
            var (free, reserve) = (_disk.AvailableFreeSpace, Math.Min(keepFree, _disk.TotalSize / Share));
            return free >= reserve ? null : string.Create(
                CultureInfo.InvariantCulture,
                $"the disk of {path} is full: {free / Mebi:0.#} MiB are left, and {reserve / Mebi:0.#} MiB are reserved. Writes resume "
                + $"when space is freed");
        }
        catch (DriveNotFoundException)
        {
            // What is open can still be written to, and would be gone when the node ends.
            return $"{path} was moved or deleted while the node was running. Restore it, or restart the node";
        }
    }
}
