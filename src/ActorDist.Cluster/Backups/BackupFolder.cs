using System.Security.Cryptography;
using ActorDist.Cluster.Storage;
using ActorDist.Management.Files;

namespace ActorDist.Cluster.Backups;

/// <summary>Reads and writes backup files on this node's machine.</summary>
/// <param name="data">The node's data directory. Bare file names resolve to its <c>backups</c> folder.</param>
internal sealed class BackupFolder(string data)
{
    /// <summary>The suffix of a file that is still being written, or that a crash has left.</summary>
    internal const string Unfinished = ".unfinished";

    private const string Name = "backups";

    /// <summary>The storage's <c>keep-free</c> in bytes. With 0, a backup may fill the disk.</summary>
    public long KeepFree { get; init; }

    /// <summary>Reads the free bytes of a disk.</summary>
    public Func<DriveInfo, long> FreeBytesOf { get; init; } = static disk => disk.AvailableFreeSpace;

    /// <summary>The finished backups in the folder, oldest first.</summary>
    public IReadOnlyList<StoredBackup> List() =>
    [
        .. Files().Where(file => !IsUnfinished(file))
            .Select(file => new StoredBackup(file.Name, file.Length, new DateTimeOffset(file.LastWriteTimeUtc)))
            .OrderBy(backup => backup.WrittenAt).ThenBy(backup => backup.Name, StringComparer.Ordinal),
    ];

    /// <summary>Deletes a backup from the folder.</summary>
    /// <param name="name">Its file name.</param>
    /// <param name="sha256">If given, the hash in hexadecimal of the caller's copy. A file that differs from it stays.</param>
    /// <returns>False if there is no such backup.</returns>
    /// <exception cref="BackupException">The name is invalid, the file differs, or it cannot be deleted.</exception>
    public async Task<bool> DeleteAsync(string name, string? sha256 = null)
    {
        var path = PathOfName(name);
        if (!File.Exists(path))
            return false;
        if (sha256 is not null && !string.Equals(sha256, await ReadAsync(path, HashAsync), StringComparison.OrdinalIgnoreCase))
            throw new BackupException($"{path} differs from the copy, so it was not deleted. Remove the copy, and download it again.");

        try
        {
            File.Delete(path);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{path} cannot be deleted: {e.Message}", e);
        }

        static async Task<string> HashAsync(Stream file) => Convert.ToHexString(await SHA256.HashDataAsync(file));
    }

    /// <summary>Deletes the files of the backups and uploads that a crash has interrupted. Call it before any can start.</summary>
    public void DeleteUnfinished()
    {
        foreach (var file in Files().Where(IsUnfinished))
            file.Delete();
    }

    /// <summary>
    /// Makes writes to a file on the data disk fail at twice the storage's reserve. At the reserve itself, the node would reject its
    /// clients' writes until the file is deleted.
    /// </summary>
    public Stream Guard(string path, Stream file)
    {
        if (KeepFree == 0)
            return file;

        // .NET does not tell which file system a path is on. Another disk of exactly this size is merely guarded too.
        var disk = FreeSpaceMonitor.DiskOf(Path.GetDirectoryName(path)!);
        if (disk.TotalSize != FreeSpaceMonitor.DiskOf(data).TotalSize)
            return file;
        return new ReserveGuard(file, () => FreeBytesOf(disk), 2 * FreeSpaceMonitor.ReserveOf(KeepFree, disk.TotalSize));
    }

    /// <summary>Accepts only a file name, so that a token gives no access to other files, such as the node's private key.</summary>
    /// <exception cref="BackupException">The argument is a path.</exception>
    public string PathOfName(string name) => string.Equals(Path.GetFileName(name), name, StringComparison.Ordinal)
        ? PathOf(name)
        : throw new BackupException($"'{name}' is a path. Only files in the node's 'backups' folder can be copied or deleted, by name.");

    /// <summary>Resolves a file name to an absolute path.</summary>
    /// <exception cref="BackupException">The argument is neither a bare name nor an absolute path.</exception>
    public string PathOf(string file)
    {
        if (file.EndsWith(Unfinished, StringComparison.Ordinal))
            throw new BackupException($"'{file}' ends with {Unfinished}, which marks an incomplete file. Use another name.");
        if (Path.IsPathFullyQualified(file))
            return Path.GetFullPath(file);
        return file.Length > 0 && string.Equals(Path.GetFileName(file), file, StringComparison.Ordinal) && file is not ("." or "..")
            ? Path.Combine(data, Name, file)
            : throw new BackupException($"'{file}' must be an absolute path, or the name of a file in {Path.Combine(data, Name)}.");
    }

    /// <summary>Resolves the name of a new backup. In the data directory, only the backup folder is safe from a fresh start.</summary>
    /// <exception cref="BackupException">The name is invalid, or the path is elsewhere in the data directory.</exception>
    public string PathOfNew(string file)
    {
        var path = PathOf(file);
        if (IsWithin(data, path) && !IsWithin(Path.Combine(data, Name), path))
            throw new BackupException($"{path} would be deleted with the node's data. Choose a path outside {data}.");
        return path;
    }

    /// <summary>Writes to a temporary file, syncs it, and then renames it to the final path.</summary>
    /// <exception cref="BackupException">The file already exists or cannot be written.</exception>
    public static async Task<T> WriteAsync<T>(string path, Func<Stream, Task<T>> writeAsync)
    {
        if (File.Exists(path))
            throw new BackupException($"{path} already exists (written {File.GetLastWriteTimeUtc(path):u}). Use another name, or remove it.");
        var (unfinished, directory) = (path + Unfinished, Path.GetDirectoryName(path)!);
        string? incomplete = null;
        try
        {
            DurableFile.CreateDirectory(directory);
            T result;
            await using (var file = CreatePrivate(unfinished))
            {
                incomplete = unfinished;
                result = await writeAsync(file);
                await file.FlushAsync();
                DurableFile.Sync(file.SafeFileHandle, unfinished);
            }

            File.Move(unfinished, path);
            incomplete = path;
            DurableFile.SyncDirectory(directory);
            incomplete = null;
            return result;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{path} cannot be written: {e.Message}", e);
        }
        finally
        {
            if (incomplete is not null)
                File.Delete(incomplete);
        }
    }

    /// <summary>Creates a file that only its owner can read, because a backup contains every value and the secrets of webhooks.</summary>
    private static FileStream CreatePrivate(string path)
    {
        // Removes the leftover of a crash, which may have a wider mode. Fails if another backup is writing the file.
        if (File.Exists(path))
            File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.None, FileOptions.DeleteOnClose).Dispose();
        return PrivatePath.OpenFile(path, FileMode.CreateNew, FileShare.None);
    }

    private static bool IsUnfinished(FileInfo file) => file.Name.EndsWith(Unfinished, StringComparison.Ordinal);

    private FileInfo[] Files() => new DirectoryInfo(Path.Combine(data, Name)) is { Exists: true } folder ? folder.GetFiles() : [];

    private static bool IsWithin(string folder, string path) => path.StartsWith(
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)) + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    /// <summary>Opens a file and passes it to the callback.</summary>
    /// <exception cref="BackupException">The file cannot be read.</exception>
    public static async Task<T> ReadAsync<T>(string path, Func<Stream, Task<T>> readAsync)
    {
        try
        {
            await using var file = File.OpenRead(path);
            return await readAsync(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{path} cannot be read: {e.Message}", e);
        }
    }
}
