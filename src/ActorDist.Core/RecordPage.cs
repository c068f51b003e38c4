namespace ActorDist.Core;

/// <summary>
/// A page of records in key order, limited by count and size. A count limit alone could read gigabytes if values are large.
/// </summary>
/// <param name="limit">The maximum number of records.</param>
/// <param name="bytes">The page is full once it exceeds this size, so one record of any size always fits.</param>
/// <param name="sizeOf">Returns a record's size in bytes.</param>
/// <typeparam name="TKey">The key type.</typeparam>
/// <typeparam name="TRecord">The record type.</typeparam>
internal sealed class RecordPage<TKey, TRecord>(int limit, long bytes, Func<TRecord, long> sizeOf)
    where TKey : struct
{
    private readonly List<KeyValuePair<TKey, TRecord>> _records = [];
    private long _bytes;

    /// <summary>The maximum number of records.</summary>
    public int Limit => limit;

    /// <summary>The records, in key order.</summary>
    public IReadOnlyList<KeyValuePair<TKey, TRecord>> Records => _records;

    /// <summary>Whether the count or size limit has been reached.</summary>
    public bool IsFull => _records.Count >= limit || _bytes > bytes;

    /// <summary>The key after which the next page begins, or null if this is the last page.</summary>
    public TKey? Through => IsFull && _records.Count > 0 ? _records[^1].Key : null;

    /// <summary>Adds a record unless the page is full.</summary>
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
