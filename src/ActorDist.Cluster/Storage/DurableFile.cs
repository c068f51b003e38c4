using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// File operations that are durable on return. A created or renamed file survives a power loss only if its directory is also synced, for
/// which .NET has no API. On Windows, the file system's journal covers that.
/// </summary>
internal static class DurableFile
{
    private const int OpenReadOnly = 0;
    private const int Interrupted = 4;

    /// <summary>
    /// Whether to sync through .NET instead of libc. A simulated disk sets the switch, because it cannot intercept calls into libc.
    /// </summary>
    private static readonly bool UsesRuntimeSync =
        !OperatingSystem.IsLinux() || AppContext.TryGetSwitch("ActorDist.Storage.PortableSync", out var isOn) && isOn;

    /// <summary>Creates a directory, and those above it, with their entries synced.</summary>
    public static void CreateDirectory(string path)
    {
        var full = Path.GetFullPath(path);
        if (Directory.Exists(full))
            return;

        if (Path.GetDirectoryName(full) is { } parent)
        {
            CreateDirectory(parent);
            Directory.CreateDirectory(full);
            SyncDirectory(parent);
        }
    }

    /// <summary>Replaces a file as a whole: after a crash at any point it has the old content or the new.</summary>
    public static void Replace(string path, ReadOnlySpan<byte> content)
    {
        var temporary = path + ".new";
        using (var file = File.OpenHandle(temporary, FileMode.Create, FileAccess.Write))
        {
            RandomAccess.Write(file, content, fileOffset: 0);
            Sync(file, temporary);
        }
        File.Move(temporary, path, overwrite: true);
        SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>Durably deletes a file.</summary>
    public static void Delete(string path)
    {
        File.Delete(path);
        SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    /// <summary>
    /// Syncs a file. Use this instead of <see cref="RandomAccess.FlushToDisk"/> and <see cref="FileStream.Flush(bool)"/>, which return
    /// normally on Linux when fsync fails.
    /// </summary>
    /// <exception cref="IOException">The content may not be on disk.</exception>
    public static void Sync(SafeFileHandle file, string path) => SyncFile(FSync, file, path);

    /// <summary>Like <see cref="Sync"/>, but skips metadata that is not needed to read the content, such as timestamps.</summary>
    public static void SyncData(SafeFileHandle file, string path) => SyncFile(FDataSync, file, path);

    /// <summary>Syncs a directory's entries. Call it after creating, renaming or deleting a file.</summary>
    public static void SyncDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
            return;

        var descriptor = Open(path, OpenReadOnly);
        if (descriptor < 0)
            throw Failed(path, "opened");
        using var directory = new SafeFileHandle(descriptor, ownsHandle: true);
        Call(FSync, directory, path);
    }

    private static void SyncFile(Func<SafeFileHandle, int> sync, SafeFileHandle file, string path)
    {
        if (UsesRuntimeSync)
            RandomAccess.FlushToDisk(file);
        else
            Call(sync, file, path);
    }

    private static void Call(Func<SafeFileHandle, int> sync, SafeFileHandle file, string path)
    {
        while (sync(file) != 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
                throw Failed(path, "synced");
        }
    }

    private static IOException Failed(string path, string what) =>
        new($"{path} cannot be {what}: {Marshal.GetLastPInvokeErrorMessage()}");

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int FSync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static extern int FDataSync(SafeFileHandle file);
}
