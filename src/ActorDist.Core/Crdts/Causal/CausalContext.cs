using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>
/// The set of observed events: a vector clock plus any dots beyond a gap left by a missing delta (Almeida, Shoker and Baquero 2018, section
/// 7.1). A dot that is in the context but not in the store was removed, so no tombstones are needed. The context is kept compacted, so
/// equal contexts have equal representations.
/// </summary>
public sealed class CausalContext
{
    private CausalContext(VectorClock clock, ImmutableSortedSet<Dot> cloud) => (Clock, Cloud) = (clock, cloud);

    /// <summary>No events.</summary>
    public static CausalContext Empty { get; } = new(VectorClock.Empty, []);

    /// <summary>The contiguous prefix of each origin's events.</summary>
    public VectorClock Clock { get; }

    /// <summary>Events after a gap.</summary>
    public ImmutableSortedSet<Dot> Cloud { get; }

    /// <summary>Creates a context with exactly these events.</summary>
    public static CausalContext Of(IEnumerable<Dot> dots) => Shortest(VectorClock.Empty, [.. dots]);

    /// <summary>Whether an event has been observed.</summary>
    public bool Contains(Dot dot) => Clock.Contains(dot) || Cloud.Contains(dot);

    /// <summary>Whether the contexts have no event in common.</summary>
    public bool IsDisjointFrom(CausalContext other)
    {
        // Two clocks with an entry for the same origin share that origin's first event.
        foreach (var entry in other.Clock.Entries)
        {
            if (Clock[entry.Origin] > 0)
                return false;
        }

        return !other.Cloud.Any(Contains) && !Cloud.Any(other.Contains);
    }

    /// <summary>The next dot of an origin. Valid only on that origin's own replica.</summary>
    public Dot Next(Origin origin) => new(origin, checked(Clock[origin] + 1));

    /// <summary>The union of two contexts.</summary>
    public CausalContext Merge(CausalContext other)
    {
        var clock = Clock.Merge(other.Clock);
        return Cloud.IsEmpty && other.Cloud.IsEmpty ? new CausalContext(clock, []) : Shortest(clock, Cloud.Union(other.Cloud));
    }

    /// <summary>Removes an origin's events.</summary>
    public CausalContext Without(Origin origin)
    {
        if (Clock[origin] == 0 && !Cloud.Any(dot => dot.Origin == origin))
            return this;
        return new CausalContext(Clock.Without(origin), Cloud.Except(Cloud.Where(dot => dot.Origin == origin)));
    }

    /// <summary>Writes its binary form.</summary>
    public void Write(CrdtWriter writer)
    {
        writer.Clock(Clock);
        writer.Unsigned((ulong)Cloud.Count);
        foreach (var dot in Cloud)
            writer.Dot(dot);
    }

    /// <summary>Reads its binary form.</summary>
    /// <exception cref="FormatException">The data is malformed.</exception>
    public static CausalContext Read(ref CrdtReader reader)
    {
        var clock = reader.Clock();
        var cloud = ReadDots(ref reader, "cloud");
        var context = Shortest(clock, [.. cloud]);
        return context.Cloud.Count == cloud.Length ? context : throw new FormatException("cloud: an event that is not after a gap");
    }

    /// <summary>A cheap inequality test that compares only the clocks and the sizes of the dot clouds.</summary>
    internal bool DiffersAtSight(CausalContext other) => Clock != other.Clock || Cloud.Count != other.Cloud.Count;

    /// <summary>Lists all events, or returns null if there are more than the limit.</summary>
    internal List<Dot>? EventsUpTo(int most)
    {
        if (Cloud.Count > most)
            return null;
        List<Dot> events = [.. Cloud];
        foreach (var entry in Clock.Entries)
        {
            if (entry.Counter > (ulong)(most - events.Count))
                return null;
            for (var counter = 1UL; counter <= entry.Counter; counter++)
                events.Add(new Dot(entry.Origin, counter));
        }

        return events;
    }

    /// <summary>Reads events in their order.</summary>
    internal static ImmutableArray<Dot> ReadDots(ref CrdtReader reader, string field)
    {
        var count = reader.Count(field);
        var dots = ImmutableArray.CreateBuilder<Dot>(count);
        for (var i = 0; i < count; i++)
        {
            var dot = reader.Dot(field);
            if (i > 0)
                CrdtReader.RequireOrder(dots[^1], dot, field);
            dots.Add(dot);
        }

        return dots.MoveToImmutable();
    }

    private static CausalContext Shortest(VectorClock clock, ImmutableSortedSet<Dot> dots)
    {
        var cloud = dots.ToBuilder();
        // Dots are sorted by origin and counter, so one pass closes every gap that can be closed.
        foreach (var dot in dots)
        {
            var known = clock[dot.Origin];
            if (dot.Counter > known + 1)
                continue;
            clock = clock.With(dot);
            cloud.Remove(dot);
        }

        return new CausalContext(clock, cloud.ToImmutable());
    }
}
