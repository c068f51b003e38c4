using System.Buffers.Binary;
using System.Runtime.InteropServices;
using ActorDist.Cluster.Storage;

namespace ActorDist.Cluster.Crdts.Recovery;

/// <summary>The cluster's cumulative CRDT uptime and the time this node was last a member. Stored next to the node's identity.</summary>
/// <remarks>The format is two big-endian 64-bit integers: the uptime and the Unix time, both in milliseconds.</remarks>
/// <param name="Milliseconds">The uptime, shared by all members. It advances only while a member is running.</param>
/// <param name="SeenAt">The wall-clock time at which this node was last a member.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct CrdtUptime(long Milliseconds, DateTimeOffset SeenAt)
{
    private const string Family = "node";
    private static readonly byte[] Key = "objects-used"u8.ToArray();

    /// <summary>Reads the record, or returns null if none was saved.</summary>
    public static CrdtUptime? Load(INodeStorage storage) =>
        storage.OpenColumnFamily(Family).Get(Key) is { Length: 2 * sizeof(long) } stored
            ? new CrdtUptime(BinaryPrimitives.ReadInt64BigEndian(stored), DateTimeOffset.FromUnixTimeMilliseconds(BinaryPrimitives.ReadInt64BigEndian(stored.AsSpan(sizeof(long)))))
            : null;

    /// <summary>Queues the write without waiting. If the storage queue is full, the previous record stays, which is still valid.</summary>
    public void Save(INodeStorage storage)
    {
        var value = new byte[2 * sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(value, Milliseconds);
        BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(sizeof(long)), SeenAt.ToUnixTimeMilliseconds());
        storage.TryCommit(new StorageBatch().Put(storage.OpenColumnFamily(Family), Key, value), static _ => { });
    }
}
