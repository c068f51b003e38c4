using System.Globalization;

namespace ActorDist.Cluster.Storage;

/// <summary>Monitors free disk space. New writes are rejected below a reserve, so that writes in progress cannot fill the disk.</summary>
/// <param name="path">A directory on the disk.</param>
/// <param name="keepFree">The reserve in bytes, capped at 5% of the disk. 0 disables the check.</param>
/// <param name="freeBytesOf">Measures the disk.</param>
internal sealed class FreeSpaceMonitor(string path, long keepFree, Func<DriveInfo, long> freeBytesOf)
{
    private const long LookEvery = 10;
    private const long Share = 20;
    private const double Mebi = 1024 * 1024;

    private readonly DriveInfo _disk = DiskOf(path);
    private long _lookedAt = Environment.TickCount64 - LookEvery;
    private string? _shortage;
    private long _spare = long.MaxValue;

    /// <summary>The reason to reject writes, or null if there is enough free space. Cached for 10 ms.</summary>
    public string? Shortage
    {
        get
        {
            Refresh();
            return Volatile.Read(ref _shortage);
        }
    }

    /// <summary>The free bytes above the reserve, or null if they are not monitored. Cached for 10 ms.</summary>
    public long? SpareBytes
    {
        get
        {
            Refresh();
            var spare = Volatile.Read(ref _spare);
            return spare == long.MaxValue ? null : spare;
        }
    }

    /// <summary>The reserve in bytes on a disk of this size.</summary>
    public static long ReserveOf(long keepFree, long diskSize) => Math.Min(keepFree, diskSize / Share);

    /// <summary>The disk of a directory.</summary>
    public static DriveInfo DiskOf(string path) => new(OperatingSystem.IsWindows() ? Path.GetPathRoot(Path.GetFullPath(path))! : path);

    /// <summary>Whether this many bytes can be written. They may use the reserve.</summary>
    public bool HasFree(long bytes) => _disk.IsReady && freeBytesOf(_disk) >= bytes;

    private void Refresh()
    {
        var now = Environment.TickCount64;
        if (keepFree == 0 || now - Volatile.Read(ref _lookedAt) < LookEvery)
            return;
        Volatile.Write(ref _lookedAt, now);
        Volatile.Write(ref _shortage, Look());
    }

    private string? Look()
    {
        try
        {
            var free = freeBytesOf(_disk);
            var reserve = ReserveOf(keepFree, _disk.TotalSize);
            Volatile.Write(ref _spare, Math.Max(0, free - reserve));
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
