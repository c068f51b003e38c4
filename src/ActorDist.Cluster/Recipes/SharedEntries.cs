namespace ActorDist.Cluster.Recipes;

/// <summary>State that concurrent callers share by key. An entry exists only while it has users.</summary>
internal sealed class SharedEntries<TKey, TEntry>
    where TKey : notnull
    where TEntry : new()
{
    private readonly Dictionary<TKey, (TEntry Entry, int Users)> _entries = [];

    public TEntry Enter(TKey key)
    {
        lock (_entries)
        {
            var (entry, users) = _entries.TryGetValue(key, out var known) ? known : (new TEntry(), 0);
            _entries[key] = (entry, users + 1);
            return entry;
        }
    }

    public void Leave(TKey key)
    {
        lock (_entries)
        {
            var (entry, users) = _entries[key];
            if (users == 1)
                _entries.Remove(key);
            else
                _entries[key] = (entry, users - 1);
        }
    }
}
