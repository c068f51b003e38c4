using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>
/// Scans the stored keys page by page, and reports tombstones once they are old enough. Age is measured from the first sighting, which is a
/// lower bound. The scan speeds up if there are many, to keep pace with deletions. Times are monotonic milliseconds.
/// </summary>
/// <param name="list">Returns a page of keys after a cursor, and the next cursor.</param>
/// <param name="age">The minimum time since the first sighting.</param>
internal sealed class TombstoneWatch(Func<RegisterKey?, int, (IReadOnlyList<StoredKey> Page, RegisterKey? Through)> list, long age)
{
    private const int Page = 1000;
    private const int Batch = 256;

    /// <summary>This many tombstones in one page select the fast scan rate.</summary>
    private const int Many = Page / 10;

    /// <summary>
    /// After this many new tombstones in one page, the next page is read at once. An hour's expired idempotency records are spread evenly
    /// among those of 26 hours, so a page has about 38 of them.
    /// </summary>
    private const int Scattered = Page / 100;

    /// <summary>The maximum number tracked: about one minute of collection at the fast rate. Scanning pauses at this limit.</summary>
    private const int MaxWatched = 150_000;

    private const long Walk = 1000;
    private const long Hurry = 100;

    private readonly HashSet<RegisterKey> _watched = [];
    private readonly Queue<(StoredKey Tombstone, long Since)> _ripening = new();
    private RegisterKey? _cursor;

    /// <summary>The deletion count at the start of the last scan, or null if that scan found a tombstone.</summary>
    private long? _cleanSince;

    /// <summary>Whether scattered tombstones speed up the scan. That reads up to 100 records for each, so one replica does it.</summary>
    public bool SeeksScattered { get; init; }

    /// <summary>The delay before the next step.</summary>
    public long Pause { get; private set; } = Walk;

    /// <summary>Whether the current walk has further pages.</summary>
    public bool HasMorePages => _cursor is not null;

    /// <summary>Scans the next pages, unless the last full scan found no tombstone and none has been written since it began.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="deletions">A counter that rises with each tombstone written.</param>
    /// <returns>The tombstones that are old enough, as first seen. Uncollected ones are found again by a later scan.</returns>
    public IReadOnlyList<StoredKey> Step(long now, long deletions)
    {
        var expectsMore = _watched.Count < MaxWatched && Look(now, deletions);
        List<StoredKey> ripe = [];
        while (ripe.Count < Batch && _ripening.TryPeek(out var oldest) && now - oldest.Since >= age)
        {
            ripe.Add(_ripening.Dequeue().Tombstone);
            _watched.Remove(oldest.Tombstone.Key);
        }

        Pause = expectsMore || ripe.Count == Batch ? Hurry : Walk;
        return ripe;
    }

    /// <returns>Whether the next page probably has enough tombstones to justify the fast rate.</returns>
    private bool Look(long now, long deletions)
    {
        if (_cursor is null)
        {
            if (_cleanSince == deletions)
                return false;
            _cleanSince = deletions;
        }

        var enough = _watched.Count + Batch;
        while (true)
        {
            var before = _watched.Count;
            var seen = ReadPage(now);
            if (!SeeksScattered || !HasMorePages || _watched.Count - before < Scattered)
                return seen >= Many;
            if (_watched.Count >= enough)
                return true;
        }
    }

    /// <returns>The number of tombstones in the page.</returns>
    private int ReadPage(long now)
    {
        (var page, _cursor) = list(_cursor, Page);
        var tombstones = page.Where(stored => stored.Tombstone is not null || stored.Holders.Count > 0).ToList();
        foreach (var tombstone in tombstones.Where(tombstone => _watched.Add(tombstone.Key)))
            _ripening.Enqueue((tombstone, now));
        if (tombstones.Count > 0)
            _cleanSince = null;
        return tombstones.Count;
    }
}
