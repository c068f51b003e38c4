using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Simulation.Disks;

/// <summary>Reports file operations to the disk of the current machine.</summary>
internal static class FileHooks
{
    private const string Drives = "System.IO.FileSystem.DriveInfo";

    private static readonly ConditionalWeakTable<SafeFileHandle, string> WriteThrough = [];

    private static Disk Disk => Machine.Current.Disk;

    [Hook("Microsoft.Win32.SafeHandles.SafeFileHandle::Init", Before = true)]
    public static void Open(SafeFileHandle file, string path, FileMode mode, FileAccess access, FileShare share, FileOptions options)
    {
        if (options.HasFlag(FileOptions.WriteThrough))
            WriteThrough.Add(file, path);
    }

    [Hook("System.IO.RandomAccess::WriteAtOffset", Before = true)]
    public static void Write(SafeFileHandle file, ReadOnlySpan<byte> bytes, long offset) => BeforeWrite(file, offset, bytes.Length);

    [Hook("System.IO.RandomAccess::WriteGatherAtOffset", Before = true)]
    public static void WriteGather(SafeFileHandle file, IReadOnlyList<ReadOnlyMemory<byte>> buffers, long offset) =>
        BeforeWrite(file, offset, buffers.Sum(buffer => buffer.Length));

    [Hook("System.IO.Strategies.FileStreamHelpers::FlushToDisk")]
    public static void Sync(SafeFileHandle file) => Disk.Sync(PathOf(file));

    [Hook("System.IO.FileSystem::MoveFile", Before = true)]
    public static void Move(string from, string to) => Disk.Rename(from, to);

    [Hook("System.IO.FileSystem::MoveDirectory(String,String)", Before = true)]
    public static void MoveFolder(string from, string to) => Disk.RenameFolder(from, to);

    [Hook("System.IO.FileSystem::ReplaceFile", Before = true)]
    public static void Replace(string from, string to, string? backup)
    {
        if (!File.Exists(from) || !File.Exists(to))
            return;
        if (backup is not null)
            Disk.Rename(to, backup);
        Disk.Rename(from, to);
    }

    [Hook("System.IO.FileSystem::CopyFile", Before = true)]
    public static void Copy(string from, string to, bool overwrite)
    {
        // Ignore copies on a stopped machine. Those are made by the simulator itself.
        if (Machine.Current.IsRunning && File.Exists(from) && (overwrite || !File.Exists(to)))
            Disk.BeforeCopy(to, new FileInfo(from).Length);
    }

    [Hook("System.IO.FileSystem::DeleteFile", Before = true)]
    public static void Delete(string path) => Disk.Forget(path);

    [Hook("System.IO.DriveInfo::get_AvailableFreeSpace", Drives)]
    [Hook("System.IO.DriveInfo::get_TotalFreeSpace", Drives)]
    public static long FreeSpace()
    {
        if (!Disk.IsFull)
            return Disk.Size;
        Disk.FullReports++;
        return 0;
    }

    [Hook("System.IO.DriveInfo::get_TotalSize", Drives)]
    public static long TotalSize() => Disk.Size;

    private static void BeforeWrite(SafeFileHandle file, long offset, int length)
    {
        Disk.BeforeWrite(PathOf(file), offset, length);
        // Syncing before the write is equivalent to syncing after it, because no other step runs between the two.
        if (!WriteThrough.TryGetValue(file, out var path))
            return;
        Disk.Sync(path);
        if (!Disk.IgnoresSyncs)
            Disk.Forget(path);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Path")]
    private static extern string? PathOf(SafeFileHandle file);
}
