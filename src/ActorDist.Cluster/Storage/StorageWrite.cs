namespace ActorDist.Cluster.Storage;

/// <summary>One write of a <see cref="StorageBatch"/>.</summary>
/// <param name="Family">The column family.</param>
/// <param name="Key">The key.</param>
/// <param name="Value">The new value, or null to delete the key.</param>
/// <param name="End">If set, deletes the range from <paramref name="Key"/> up to this key, exclusive.</param>
internal readonly record struct StorageWrite(
    IColumnFamily Family, ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte>? Value, ReadOnlyMemory<byte>? End = null);
