namespace ActorDist.Management.Problems;

/// <summary>Counts recurring events by key, in bounded memory. Not thread-safe.</summary>
/// <param name="maxGap">A streak ends after this long without an event.</param>
internal sealed class StreakTable(TimeSpan maxGap)
{
    public const int Capacity = 1000;

    private readonly Dictionary<string, Streak> _streaks = new(StringComparer.Ordinal);

    public void Add(string key, string actor, string detail, DateTimeOffset now)
    {
        if (_streaks.TryGetValue(key, out var streak) && now - streak.Last <= maxGap)
        {
            var isSameSecond = now.ToUnixTimeSeconds() == streak.Last.ToUnixTimeSeconds();
            _streaks[key] = new Streak(actor, detail, streak.First, now, LastGap: now - streak.Last, streak.Count + 1)
            {
                ActiveSeconds = isSameSecond ? streak.ActiveSeconds : streak.ActiveSeconds + 1,
            };
            return;
        }

        if (_streaks.Count >= Capacity)
            EvictHalf();
        _streaks[key] = new Streak(actor, detail, now, now, TimeSpan.Zero, Count: 1) { ActiveSeconds = 1 };
    }

    /// <summary>Forgets the streaks that have ended, except those that <paramref name="keep"/> selects, and returns the rest.</summary>
    public Streak[] Read(DateTimeOffset now, Func<Streak, bool>? keep = null)
    {
        foreach (var (key, streak) in _streaks)
        {
            if (now - streak.Last > maxGap && keep?.Invoke(streak) != true)
                _streaks.Remove(key);
        }

        return [.. _streaks.Values];
    }

    /// <summary>Among equal counts, the oldest stay. If all of 100,000 entities fail in turn, some are then seen to fail again.</summary>
    private void EvictHalf()
    {
        var evicted = _streaks.OrderByDescending(entry => entry.Value.Count).ThenBy(entry => entry.Value.First).Skip(Capacity / 2).ToList();
        foreach (var entry in evicted)
            _streaks.Remove(entry.Key);
    }
}

/// <summary>A run of similar events. The actor and the detail are those of the last one.</summary>
internal readonly record struct Streak(string Actor, string Detail, DateTimeOffset First, DateTimeOffset Last, TimeSpan LastGap, long Count)
{
    /// <summary>The number of different seconds that had an event.</summary>
    public long ActiveSeconds { get; init; }

    /// <summary>Whether the events seem to go on. Under a backoff supervisor, each gap is about twice the last.</summary>
    public bool IsOngoing(DateTimeOffset now, TimeSpan minQuiet) => now - Last <= minQuiet || now - Last <= LastGap * 2.5;
}
