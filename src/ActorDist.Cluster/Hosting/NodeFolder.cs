using System.Runtime.ExceptionServices;
using ActorDist.Cluster.Registers.Returning;
using ActorDist.Cluster.Storage;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Cluster.Hosting;

/// <summary>A node's folder in an application: open until all that stands on it is gone. When it fails, so does the application.</summary>
internal sealed class NodeFolder : BackgroundService
{
    private readonly TaskCompletionSource<Exception> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private NodeStorage? _storage;

    private NodeFolder(DataDirectory directory) => Directory = directory;

    /// <summary>The folder, which no other process has.</summary>
    public DataDirectory Directory { get; }

    /// <summary>Locks the folder.</summary>
    /// <exception cref="DataDirectoryException">It is another node's, in use, damaged, or cannot be written.</exception>
    public static NodeFolder Open(string path, string name) => new(DataDirectory.Open(path, name));

    /// <summary>Opens the database and counts the start. This is a second step, because the options come from Akka's configuration.</summary>
    public NodeDisk OpenStorage(NodeStorageOptions options)
    {
        _storage = NodeStorage.Open(Directory.StoragePath, options, Fail);
        Directory.CountStart(_storage);
        return new NodeDisk(Directory, _storage);
    }

    /// <summary>Ends the application; the first failure counts.</summary>
    public void Fail(Exception failure) => _failed.TrySetResult(failure);

    /// <inheritdoc/>
    public override void Dispose()
    {
        base.Dispose();
        Interlocked.Exchange(ref _storage, null)?.Dispose();
        Directory.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var failure = await _failed.Task.WaitAsync(stoppingToken);
        Environment.ExitCode = 1;

        // The host logs it and stops, unless it was told otherwise.
        ExceptionDispatchInfo.Throw(failure);
    }
}
