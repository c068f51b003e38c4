using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>A real storage whose <see cref="Commit"/> a test can hold up, as a hanging disk does.</summary>
internal sealed class StallingStorage(INodeStorage storage) : INodeStorage
{
    private volatile bool _stalls;
    private volatile bool _isWaiting;

    public bool IsWaiting => _isWaiting;

    public string? Shortage => storage.Shortage;

    public void Stall() => _stalls = true;

    public void Resume() => _stalls = false;

    public IColumnFamily OpenColumnFamily(string name) => storage.OpenColumnFamily(name);

    public bool TryCommit(StorageBatch batch, Action<StorageFailedException?> completed) => storage.TryCommit(batch, completed);

    public void Commit(StorageBatch batch)
    {
        SpinWait.SpinUntil(() => !(_isWaiting = _stalls), TimeSpan.FromMinutes(2));
        storage.Commit(batch);
    }
}
