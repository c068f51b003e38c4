using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// The records that were written or read lately, as they are on disk, so that one in use is not read back at every step. What was used since it
/// was last looked at is kept once more (the clock algorithm). For one thread.
/// </summary>
/// <param name="capacity">Bytes of records; 0 keeps none.</param>
/// <typeparam name="TKey">The keys.</typeparam>
internal sealed class RecentRecords<TKey>(long capacity)
    where TKey : notnull
{
    /// <summary>What an entry takes beside its record: its key, its place in the dictionary and in the order.</summary>
    private const int Overhead = 160;

    private readonly Dictionary<TKey, Entry> _entries = [];
    private readonly Queue<TKey> _order = new();

    /// <summary>Bytes that are kept.</summary>
    public long Bytes { get; private set; }

    /// <summary>Whether it is known what is on disk under a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="encoded">The record; null where there is none.</param>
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

    /// <summary>Notes what is on disk under a key from now on.</summary>
    /// <param name="key">The key.</param>
    /// <param name="encoded">The record, which must not change afterwards; null for none.</param>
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

    /// <summary>Forgets everything.</summary>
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
