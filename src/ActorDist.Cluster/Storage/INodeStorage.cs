namespace ActorDist.Cluster.Storage;

/// <summary>
/// A node's durable, ordered key-value storage. Each feature has its own column family. A <see cref="StorageBatch"/> is atomic, even across
/// families.
/// </summary>
/// <remarks>
/// The interface is independent of RocksDB and Akka, so that a simulator can implement a storage that loses unsynced writes.
/// </remarks>
internal interface INodeStorage
{
    /// <summary>
    /// A sequence number that rises with every durable write. A lower value after a restart means data loss. 0 if not tracked.
    /// </summary>
    ulong Synced => 0;

    /// <summary>The reason to reject new writes, or null if there is enough free space. A reserve remains for unavoidable writes.</summary>
    string? Shortage => null;

    /// <summary>The free bytes above that reserve, or null if they are not monitored.</summary>
    long? SpareBytes => null;

    /// <summary>Disk health statistics, or null if there is no real disk.</summary>
    StorageHealth? Health => null;

    /// <summary>Opens a column family, durably creating it if necessary.</summary>
    /// <param name="name">Lower-case letters, digits and dashes. It is part of the disk format, so it must not change.</param>
    /// <exception cref="StorageFailedException">The storage has failed.</exception>
    IColumnFamily OpenColumnFamily(string name);

    /// <summary>
    /// Hands a batch to the group commit. Batches become durable in the order in which they were accepted.
    /// </summary>
    /// <param name="batch">The writes; neither the batch nor the memory it points to may change until it is completed.</param>
    /// <param name="completed">
    /// Called exactly once if the batch was accepted: with null after the writes are on disk (synced), or with the failure. It runs on
    /// the commit thread (on the caller's thread when the storage has failed before), so it must be short, as a Tell is, and an
    /// exception from it ends the process.
    /// </param>
    /// <returns>
    /// False when the queue or the disk is full: nothing was written, <paramref name="completed"/> will not be called, and the caller decides
    /// whether to refuse its own caller or to try again.
    /// </returns>
    /// <exception cref="ArgumentException">The batch alone is larger than the queue allows.</exception>
    bool TryCommit(StorageBatch batch, Action<StorageFailedException?> completed);

    /// <summary>
    /// Writes a batch on the calling thread and returns once it is durable. Intended for callers that do their own batching and may block.
    /// Concurrent writers share the sync.
    /// </summary>
    /// <param name="batch">The writes.</param>
    /// <exception cref="StorageFailedException">The storage has failed, now or before.</exception>
    void Commit(StorageBatch batch);
}
