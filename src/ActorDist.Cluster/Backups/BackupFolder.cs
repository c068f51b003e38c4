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
