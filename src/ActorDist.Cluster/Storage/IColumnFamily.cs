namespace ActorDist.Cluster.Storage;

/// <summary>
/// One feature's key space, in unsigned byte order. A read sees every batch committed before it began, and none that is still waiting for
/// its sync.
/// </summary>
internal interface IColumnFamily
{
    /// <summary>The name under which it was opened.</summary>
    string Name { get; }

    /// <summary>Returns the value of a key, or null when the key is absent.</summary>
    /// <param name="key">The whole key.</param>
    /// <exception cref="StorageFailedException">The value could not be read, or the storage failed earlier.</exception>
    byte[]? Get(ReadOnlySpan<byte> key);

    /// <summary>
    /// Visits entries in key order from a consistent snapshot, until the visitor returns false. To scan a prefix, start at it and stop at
    /// the first key without it.
    /// </summary>
    /// <param name="from">The first key, inclusive. Empty for all keys.</param>
    /// <param name="visitor">Receives each entry. Its spans are valid only during the call.</param>
    /// <exception cref="StorageFailedException">A read failed, or the storage failed earlier.</exception>
    void Scan(ReadOnlySpan<byte> from, ScanVisitor visitor);
}
