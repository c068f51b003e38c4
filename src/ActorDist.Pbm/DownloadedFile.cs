using System.Security.Cryptography;
using ActorDist.Cluster.Storage;
using ActorDist.Management.Files;

namespace ActorDist.Pbm;

/// <summary>A private file that gets its name only when it is complete and synced. It never replaces another file.</summary>
internal sealed class DownloadedFile : IDisposable
{
    private readonly string _path;
    private readonly string _unfinished;

    /// <exception cref="IOException">The folder cannot be written.</exception>
    public DownloadedFile(string path)
    {
        _path = path;
        _unfinished = $"{path}.{Guid.NewGuid():N}.unfinished";
        try
        {
            Content = PrivatePath.OpenFile(_unfinished, FileMode.CreateNew, FileShare.None);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"{path} cannot be written. Use another folder. {e.Message}", e);
        }
    }

    public FileStream Content { get; }

    /// <summary>Whether <see cref="Complete"/> has created the file. One that was there already may be the node's own.</summary>
    public bool IsNew { get; private set; }

    /// <summary>Reads the completed file back, and returns its SHA-256 hash in hexadecimal.</summary>
    public string Hash() => Convert.ToHexString(HashOf(_path));

    /// <summary>Gives the file its name. If an identical file has that name, the download has already been done.</summary>
    /// <exception cref="IOException">A different file has the name, or the disk has failed.</exception>
    public void Complete()
    {
        Content.Flush();
        DurableFile.Sync(Content.SafeFileHandle, _unfinished);
        Content.Dispose();
        IsNew = !Path.Exists(_path);
        if (IsNew)
            File.Move(_unfinished, _path);
        else if (!File.Exists(_path) || !HashOf(_path).AsSpan().SequenceEqual(HashOf(_unfinished)))
            throw new IOException($"{_path} already exists, and differs from the node's file. Use another folder, or remove it.");
        DurableFile.SyncDirectory(Path.GetDirectoryName(_path)!);
    }

    public void Dispose()
    {
        try
        {
            Content.Dispose();
        }
        finally
        {
            // Closing fails if the disk is full.
            File.Delete(_unfinished);
        }
    }

    private static byte[] HashOf(string path)
    {
        using var file = File.OpenRead(path);
        return SHA256.HashData(file);
    }
}
