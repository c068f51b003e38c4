using System.Buffers.Binary;
using System.Runtime.InteropServices;
using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>A reading of the key clock on a node's disk.</summary>
/// <remarks>The format is the version, then both times in microseconds as big-endian 64-bit integers.</remarks>
/// <param name="Time">The key clock.</param>
/// <param name="WallTime">The Unix time of the reading.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SavedKeyClock(long Time, long WallTime)
{
    private const string Family = "node";
    private const byte Format = 1;
    private const int Size = 1 + 2 * sizeof(long);

    private static readonly byte[] Key = "key-clock"u8.ToArray();

    /// <summary>Reads the record, or returns null if none was saved.</summary>
    /// <exception cref="DataDirectoryException">The record has an unknown format.</exception>
    public static SavedKeyClock? Load(INodeStorage storage)
    {
        if (storage.OpenColumnFamily(Family).Get(Key) is not { } stored)
            return null;

        if (stored.Length != Size || stored[0] != Format)
            throw new DataDirectoryException($"The saved key clock does not have format {Format}. Start the version that wrote it.");

        var times = stored.AsSpan(1);
        return new SavedKeyClock(BinaryPrimitives.ReadInt64BigEndian(times), BinaryPrimitives.ReadInt64BigEndian(times[sizeof(long)..]));
    }

    /// <summary>The key clock at a later wall time. Clients keep counting while the cluster is down, so that time is added.</summary>
    public long At(long wallTime) => Time + Math.Max(wallTime - WallTime, 0);

    /// <summary>Queues the write. The storage reports a failed one itself.</summary>
    /// <returns>False if the queue or the disk is full.</returns>
    public bool TrySave(INodeStorage storage)
    {
        var value = new byte[Size];
        value[0] = Format;
        BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(1), Time);
        BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(1 + sizeof(long)), WallTime);
        return storage.TryCommit(new StorageBatch().Put(storage.OpenColumnFamily(Family), Key, value), static _ => { });
    }
}
