using System.Collections.Immutable;

namespace PlainAkka;

/// <summary>One write. The replica and its counter identify it, and <c>Seen</c> is the clock that its client had read.</summary>
public sealed record Write(string Value, string Replica, long Counter, VectorClock Seen)
{
    public VectorClock Clock() => Seen.With(Replica, Counter);

    public bool Replaces(Write other) => Seen.Includes(other.Clock());
}

/// <summary>The writes to a key that no other write has replaced. If there are several, they were concurrent.</summary>
public sealed record Siblings(ImmutableList<Write> Writes)
{
    public static readonly Siblings None = new(ImmutableList<Write>.Empty);

    public VectorClock Clock() => Writes.Aggregate(VectorClock.Empty, (clock, write) => clock.Merge(write.Clock()));

    public Siblings Add(string value, string replica, VectorClock seen) =>
        Merge(new Siblings([new Write(value, replica, Clock().Merge(seen)[replica] + 1, seen)]));

    public Siblings Merge(Siblings other)
    {
        var all = Writes.UnionBy(other.Writes, write => (write.Replica, write.Counter)).ToList();
        return new Siblings([.. all.Where(write => !all.Exists(later => later.Replaces(write)))]);
    }
}
