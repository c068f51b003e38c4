namespace ActorDist.Cluster.Storage;

/// <summary>A column family of a <see cref="NodeStorage"/>.</summary>
internal sealed class RocksDbColumnFamily(NodeStorage storage, string name, nint handle) : IColumnFamily
{
    private volatile bool _mayHaveGarbage = true;

    public string Name => name;

    public nint Handle => handle;

    /// <summary>Set after each write, and cleared by the <see cref="SpaceReclaimer"/>, so that it leaves an idle family alone.</summary>
    public bool MayHaveGarbage
    {
        get => _mayHaveGarbage;
        set => _mayHaveGarbage = value;
    }

    public byte[]? Get(ReadOnlySpan<byte> key) => storage.Get(this, key);

    public void Scan(ReadOnlySpan<byte> from, ScanVisitor visitor) => storage.Scan(this, from, visitor);
}
