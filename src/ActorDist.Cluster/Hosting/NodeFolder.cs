using System.Runtime.ExceptionServices;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Storage;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Cluster.Hosting;

/// <summary>
/// Keeps an embedded node's data directory open until its dependent services are disposed. A storage failure stops the application.
/// </summary>
internal sealed class NodeFolder : BackgroundService
{
    private readonly TaskCompletionSource<Exception> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private NodeStorage? _storage;

    private NodeFolder(DataDirectory directory) => Directory = directory;

    /// <summary>The exclusively locked data directory.</summary>
    public DataDirectory Directory { get; }

    /// <summary>Locks the folder.</summary>
    /// <exception cref="DataDirectoryException">It is another node's, in use, damaged, or cannot be written.</exception>
    public static NodeFolder Open(string path, string name) => new(DataDirectory.Open(path, name));

    /// <summary>
    /// Opens the database and increments the incarnation. This is a separate step, because the options come from Akka's configuration.
    /// </summary>
    public NodeDisk OpenStorage(NodeStorageOptions options)
    {
        _storage = NodeStorage.Open(Directory.StoragePath, options, Fail);
        Directory.CountStart(_storage);
        return new NodeDisk(Directory, _storage);
    }

    /// <summary>Stops the application. Only the first failure is reported.</summary>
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

        // By default, the host logs the exception and stops.
        ExceptionDispatchInfo.Throw(failure);
    }
}
