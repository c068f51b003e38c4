using System.Collections.Immutable;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Remembers when each trouble began and ended. No I/O and no clock. One thread writes, and any may read.</summary>
internal sealed class TroubleLog
{
    /// <summary>The bound on the troubles that last, and also on those that have ended.</summary>
    public const int Kept = 100;

    private volatile ImmutableList<Trouble> _all = [];

    /// <summary>In the order of their beginnings.</summary>
    public IReadOnlyList<Trouble> All => _all;

    /// <param name="now">Unix milliseconds.</param>
    /// <param name="present">All troubles of this moment, with the most important first.</param>
    public void Observe(long now, IEnumerable<Trouble> present)
    {
        var shown = present.Take(Kept).ToList();
        var unmatched = shown.ToDictionary(trouble => trouble.Key, StringComparer.Ordinal);
        var all = new List<Trouble>();
        foreach (var known in _all)
        {
            if (known.EndedAt is not null)
                all.Add(known);
            else if (unmatched.Remove(known.Key, out var latest))
                all.Add(known with { Problem = latest.Problem });
            else
                all.Add(known with { EndedAt = now });
        }

        all.AddRange(shown.Where(trouble => unmatched.ContainsKey(trouble.Key)).Select(trouble => trouble with { At = now }));
        var forgotten = all.Where(trouble => trouble.EndedAt is not null).OrderBy(trouble => trouble.EndedAt).SkipLast(Kept);
        _all = [.. all.Except(forgotten)];
    }
}
