namespace ActorDist.Management.Problems;

/// <summary>Remembers since when each of a set of conditions has held without a break.</summary>
internal sealed class Onsets
{
    /// <summary>How long a condition must last to be a problem. A start, a rebalance and a hand-over cause the same ones briefly.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(15);

    private Dictionary<string, DateTimeOffset> _since = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, DateTimeOffset> Current => _since;

    /// <summary>Takes the conditions that hold now, and forgets all others.</summary>
    /// <returns>Those that have lasted for <see cref="Grace"/>, with their onsets.</returns>
    public Dictionary<string, DateTimeOffset> Update(IEnumerable<string> conditions, DateTimeOffset now)
    {
        _since = conditions.Distinct(StringComparer.Ordinal)
            .ToDictionary(condition => condition, condition => _since.GetValueOrDefault(condition, now), StringComparer.Ordinal);
        return _since.Where(onset => now - onset.Value >= Grace).ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Tracks a single condition. Returns its onset if it has lasted for <see cref="Grace"/>.</summary>
    public DateTimeOffset? Update(bool holds, DateTimeOffset now) =>
        Update(holds ? [""] : [], now).TryGetValue("", out var since) ? since : null;
}
