using System.Collections.Immutable;

namespace PlainAkka;

/// <summary>For each replica, how many of its writes to a key have been seen. A missing entry counts as 0.</summary>
public sealed record VectorClock(ImmutableSortedDictionary<string, long> Entries)
{
    public static readonly VectorClock Empty = new(ImmutableSortedDictionary<string, long>.Empty);

    public long this[string replica] => Entries.GetValueOrDefault(replica);

    /// <summary>Whether this clock has seen all that the other has. If neither of two includes the other, they are concurrent.</summary>
    public bool Includes(VectorClock other) => other.Entries.All(entry => this[entry.Key] >= entry.Value);

    public VectorClock With(string replica, long counter) => new(Entries.SetItem(replica, Math.Max(this[replica], counter)));

    public VectorClock Merge(VectorClock other) => other.Entries.Aggregate(this, (clock, entry) => clock.With(entry.Key, entry.Value));
}
