using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Backups;

/// <summary>Reads and writes backup files on this node's machine.</summary>
/// <param name="data">The node's data directory. Bare file names resolve to its <c>backups</c> folder.</param>
public sealed class BackupFolder(string data)
{
    private const string Unfinished = ".unfinished";

    /// <summary>Resolves a file name to an absolute path.</summary>
    /// <exception cref="BackupException">The argument is neither a bare name nor an absolute path.</exception>
    public string PathOf(string file)
    {
        if (Path.IsPathFullyQualified(file))
            return Path.GetFullPath(file);
        return file.Length > 0 && string.Equals(Path.GetFileName(file), file, StringComparison.Ordinal) && file is not ("." or "..")
            ? Path.Combine(data, "backups", file)
            : throw new BackupException($"'{file}' must be an absolute path, or the name of a file in {Path.Combine(data, "backups")}.");
    }

    /// <summary>Writes to a temporary file, syncs it, and then renames it to the final path.</summary>
    /// <exception cref="BackupException">The file already exists or cannot be written.</exception>
    public async Task<T> WriteAsync<T>(string path, Func<Stream, Task<T>> writeAsync)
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
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, Share = FileShare.None };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        return new FileStream(path, options);
    }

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
