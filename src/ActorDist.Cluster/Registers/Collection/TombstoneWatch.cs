using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>
/// Walks over a disk's keys a page at a time, and lets the tombstones among them ripen: a deletion is at least as old as the first sight of it. It hurries
/// only where there are many, so that they do not come faster than they go. Times are milliseconds of any clock that does not go backwards.
/// </summary>
/// <param name="list">At most so many keys after one, or from the first, and where to go on.</param>
/// <param name="age">How long a tombstone must have been seen.</param>
internal sealed class TombstoneWatch(Func<RegisterKey?, int, (IReadOnlyList<StoredKey> Page, RegisterKey? Through)> list, long age)
{
    private const int Page = 1000;
    private const int Batch = 256;

    /// <summary>So many tombstones in a page are a reason to hurry.</summary>
    private const int Many = Page / 10;

    /// <summary>What hurrying collects in a minute; more wait until these are gone.</summary>
    private const int MaxWatched = 150_000;

    private const long Walk = 1000;
    private const long Hurry = 100;

    private readonly HashSet<RegisterKey> _watched = [];
    private readonly Queue<(StoredKey Tombstone, long Since)> _ripening = new();
    private RegisterKey? _cursor;

    /// <summary>The deletions when the last walk began; null where it met a tombstone.</summary>
    private long? _cleanSince;

    /// <summary>How long the next step can wait.</summary>
    public long Pause { get; private set; } = Walk;

    /// <summary>Whether the current walk has further pages.</summary>
    public bool HasMorePages => _cursor is not null;

    /// <summary>Looks at the next page, unless a whole walk has met no tombstone and none has come since it began.</summary>
    /// <param name="now">The time.</param>
    /// <param name="deletions">A number that rises after each tombstone that is written.</param>
    /// <returns>Tombstones that are ripe, as they were seen. Those that stay are seen again.</returns>
    public IReadOnlyList<StoredKey> Step(long now, long deletions)
    {
        var seen = _watched.Count < MaxWatched ? Look(now, deletions) : 0;
        List<StoredKey> ripe = [];
        while (ripe.Count < Batch && _ripening.TryPeek(out var oldest) && now - oldest.Since >= age)
        {
            ripe.Add(_ripening.Dequeue().Tombstone);
            _watched.Remove(oldest.Tombstone.Key);
        }

        // Receipts cost more than a collection, and nobody waits for their end.
        Pause = (seen >= Many || ripe.Count == Batch) && ripe.Count(one => one.Keyed.Count > 0) < Batch * Hurry / Walk ? Hurry : Walk;
        return ripe;
    }

    private int Look(long now, long deletions)
    {
        if (_cursor is null)
        {
            if (_cleanSince == deletions)
                return 0;
            _cleanSince = deletions;
        }

        (var page, _cursor) = list(_cursor, Page);
        var tombstones = page.Where(stored => stored.Tombstone is not null || stored.Holders.Count > 0).ToList();
        foreach (var tombstone in tombstones.Where(tombstone => _watched.Add(tombstone.Key)))
            _ripening.Enqueue((tombstone, now));
        if (tombstones.Count > 0)
            _cleanSince = null;
        return tombstones.Count;
    }
}
