using ActorDist.Core;

namespace ActorDist.Cluster.Storage;

/// <summary>Fills a page with the records of a disk, as they are with the changes that wait for their sync.</summary>
/// <param name="page">What is filled.</param>
/// <param name="unsynced">The changes within the range that is read, in any order; null removes.</param>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TRecord">The records.</typeparam>
internal sealed class UnsyncedOverlay<TKey, TRecord>(RecordPage<TKey, TRecord> page, IEnumerable<(TKey Key, TRecord? Record)> unsynced)
    where TKey : struct, IComparable<TKey>
    where TRecord : class
{
    private readonly Queue<(TKey Key, TRecord? Record)> _changes = new(unsynced.OrderBy(change => change.Key));

    /// <summary>Takes the disk's next record.</summary>
    /// <returns>Whether the page has room for another.</returns>
    public bool Add(TKey key, TRecord stored)
    {
        var isChanged = false;
        while (_changes.TryPeek(out var change) && change.Key.CompareTo(key) is <= 0 and var order)
        {
            isChanged = order == 0;
            AddChange();
        }

        return isChanged ? !page.IsFull : page.Add(key, stored);
    }

    /// <summary>The disk has no more, or the page is full.</summary>
    public void End()
    {
        while (_changes.Count > 0)
            AddChange();
    }

    private void AddChange()
    {
        if (_changes.Dequeue() is (var key, { } record))
            page.Add(key, record);
    }
}
