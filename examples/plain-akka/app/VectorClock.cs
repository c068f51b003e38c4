using System.Collections.Immutable;

namespace PlainAkka;

/// <summary>For each replica, how many of its writes to a key have been seen. A missing entry counts as 0.</summary>
public sealed record VectorClock(ImmutableSortedDictionary<string, long> Entries)
{
    public static readonly VectorClock Empty = new(ImmutableSortedDictionary<string, long>.Empty);

    public long this[string replica] => Entries.GetValueOrDefault(replica);

    public VectorClock With(string replica, long counter) => new(Entries.SetItem(replica, Math.Max(this[replica], counter)));

    public VectorClock Merge(VectorClock other) => other.Entries.Aggregate(this, (clock, entry) => clock.With(entry.Key, entry.Value));
}
