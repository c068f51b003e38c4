using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorDist.Cluster.Storage;

/// <summary>Caches recently used records in their encoded form, with clock (second-chance) eviction. Not thread-safe.</summary>
/// <param name="capacity">The cache size in bytes. 0 disables it.</param>
internal sealed class RecentRecords<TKey>(long capacity)
    where TKey : notnull
{
    /// <summary>The estimated memory per entry for its key, dictionary slot and queue slot.</summary>
    private const int Overhead = 160;

    private readonly Dictionary<TKey, Entry> _entries = [];
    private readonly Queue<TKey> _order = new();

    /// <summary>The current size in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns true on a cache hit. The record is null if the key is known to be absent.</summary>
    public bool TryGet(TKey key, out byte[]? encoded)
    {
        ref var entry = ref CollectionsMarshal.GetValueRefOrNullRef(_entries, key);
        if (Unsafe.IsNullRef(ref entry))
        {
            encoded = null;
            return false;
        }

        entry.IsUsed = true;
        encoded = entry.Encoded;
        return true;
    }

    /// <summary>Caches a record, or null for an absent key. The caller must not modify the record afterwards.</summary>
    public void Keep(TKey key, byte[]? encoded)
    {
        ref var entry = ref CollectionsMarshal.GetValueRefOrAddDefault(_entries, key, out var isKnown);
        if (isKnown)
            Bytes -= SizeOf(entry.Encoded);
        else
            _order.Enqueue(key);
        entry = new Entry { Encoded = encoded, IsUsed = isKnown };
        Bytes += SizeOf(encoded);
        while (Bytes > capacity)
            Drop(_order.Dequeue());
    }

    public void Clear()
    {
        _entries.Clear();
        _order.Clear();
        Bytes = 0;
    }

    private void Drop(TKey key)
    {
        ref var entry = ref CollectionsMarshal.GetValueRefOrNullRef(_entries, key);
        if (entry.IsUsed)
        {
            entry.IsUsed = false;
            _order.Enqueue(key);
            return;
        }

        Bytes -= SizeOf(entry.Encoded);
        _entries.Remove(key);
    }

    private static int SizeOf(byte[]? encoded) => Overhead + (encoded?.Length ?? 0);

    [StructLayout(LayoutKind.Auto)]
    private struct Entry
    {
        public byte[]? Encoded { get; set; }

        public bool IsUsed { get; set; }
    }
}
