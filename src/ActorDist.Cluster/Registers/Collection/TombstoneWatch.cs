using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Collection;

/// <summary>
/// Walks over a disk's keys a page at a time, and lets the tombstones among them ripen: a deletion is at least as old as the first sight of it. It hurries
/// only where there are many, so that they do not come faster than they go. Times are milliseconds of any clock that does not go backwards.
/// </summary>
/// <param name="list">So many keys after one, or from the first.</param>
/// <param name="age">How long a tombstone must have been seen.</param>
internal sealed class TombstoneWatch(Func<RegisterKey?, int, IReadOnlyList<StoredKey>> list, long age)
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

    /// <summary>How long the next step can wait.</summary>
    public long Pause { get; private set; } = Walk;

    /// <summary>Looks at the next page.</summary>
    /// <returns>Tombstones that are ripe, as they were seen. Those that stay are seen again.</returns>
    public IReadOnlyList<StoredKey> Step(long now)
    {
        var seen = _watched.Count < MaxWatched ? Look(now) : 0;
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

    private int Look(long now)
    {
        var page = list(_cursor, Page);
        _cursor = page.Count < Page ? null : page[^1].Key;
        var tombstones = page.Where(stored => stored.Tombstone is not null).ToList();
        foreach (var tombstone in tombstones.Where(tombstone => _watched.Add(tombstone.Key)))
            _ripening.Enqueue((tombstone, now));
        return tombstones.Count;
    }
}
