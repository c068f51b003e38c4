using ActorDist.Core;

namespace ActorDist.Cluster.Storage;

/// <summary>Fills a page with stored records, overlaid with the changes that are not synced yet.</summary>
/// <param name="page">The page to fill.</param>
/// <param name="unsynced">The pending changes in the scanned range, in any order. A null record is a deletion.</param>
internal sealed class UnsyncedOverlay<TKey, TRecord>(RecordPage<TKey, TRecord> page, IEnumerable<(TKey Key, TRecord? Record)> unsynced)
    where TKey : struct, IComparable<TKey>
    where TRecord : class
{
    private readonly Queue<(TKey Key, TRecord? Record)> _changes = new(unsynced.OrderBy(change => change.Key));

    /// <summary>Adds the next stored record.</summary>
    /// <returns>Whether the page can take another.</returns>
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

    /// <summary>Adds the remaining unsynced changes after the scan ends.</summary>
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
