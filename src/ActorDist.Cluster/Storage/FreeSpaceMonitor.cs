using System.Globalization;

namespace ActorDist.Cluster.Storage;

/// <summary>Monitors free disk space. New writes are rejected below a reserve, so that writes in progress cannot fill the disk.</summary>
/// <param name="path">A directory on the disk.</param>
/// <param name="keepFree">The reserve in bytes, capped at 5% of the disk. 0 disables the check.</param>
internal sealed class FreeSpaceMonitor(string path, long keepFree)
{
    private const long LookEvery = 10;
    private const long Share = 20;
    private const double Mebi = 1024 * 1024;

    private readonly DriveInfo _disk = DiskOf(path);
    private long _lookedAt = Environment.TickCount64 - LookEvery;
    private string? _shortage;

    /// <summary>The reason to reject writes, or null if there is enough free space. Cached for 10 ms.</summary>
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

    /// <summary>The reserve in bytes on a disk of this size.</summary>
    public static long ReserveOf(long keepFree, long diskSize) => Math.Min(keepFree, diskSize / Share);

    /// <summary>The disk of a directory.</summary>
    public static DriveInfo DiskOf(string path) => new(OperatingSystem.IsWindows() ? Path.GetPathRoot(Path.GetFullPath(path))! : path);

    /// <summary>Whether this many bytes can be written. They may use the reserve.</summary>
    public bool HasFree(long bytes) => _disk.IsReady && _disk.AvailableFreeSpace >= bytes;

    private string? Look()
    {
        try
        {
            var (free, reserve) = (_disk.AvailableFreeSpace, ReserveOf(keepFree, _disk.TotalSize));
            return free >= reserve ? null : string.Create(
                CultureInfo.InvariantCulture,
                $"the disk of {path} is full: {free / Mebi:0.#} MiB are left, and {reserve / Mebi:0.#} MiB are reserved. Writes resume "
                + $"when space is freed");
        }
        catch (DriveNotFoundException)
        {
            // Report this as a fault. Writes to open files would still succeed, but would be lost when the node stops.
            return $"{path} was moved or deleted while the node was running. Restore it, or restart the node";
        }
    }
}
