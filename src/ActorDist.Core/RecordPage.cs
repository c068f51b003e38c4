namespace ActorDist.Core;

/// <summary>
/// Records that a store reads in the order of their keys, until they are many enough or large enough. A bound of their number alone would let one step read
/// gigabytes where values are large.
/// </summary>
/// <param name="limit">It is full with so many records.</param>
/// <param name="bytes">It is full with more bytes than these, so it has room for one record of any size.</param>
/// <param name="sizeOf">A record's bytes.</param>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TRecord">The records.</typeparam>
public sealed class RecordPage<TKey, TRecord>(int limit, long bytes, Func<TRecord, long> sizeOf)
    where TKey : struct
{
    private readonly List<KeyValuePair<TKey, TRecord>> _records = [];
    private long _bytes;

    /// <summary>The most records.</summary>
    public int Limit => limit;

    /// <summary>What it holds.</summary>
    public IReadOnlyList<KeyValuePair<TKey, TRecord>> Records => _records;

    /// <summary>Whether it takes no more.</summary>
    public bool IsFull => _records.Count >= limit || _bytes > bytes;

    /// <summary>The key after which the next page begins; null where this is the last.</summary>
    public TKey? Through => IsFull && _records.Count > 0 ? _records[^1].Key : null;

    /// <summary>Takes the next record, unless it is full.</summary>
    /// <returns>Whether there is room for another.</returns>
    public bool Add(TKey key, TRecord record)
    {
        if (IsFull)
            return false;
        _records.Add(KeyValuePair.Create(key, record));
        _bytes += sizeOf(record);
        return !IsFull;
    }
}
