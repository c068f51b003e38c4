using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Counters;

/// <summary>Grow-only totals per origin. They are stored as a vector clock, which merges in the same way.</summary>
internal static class OriginTotals
{
    /// <summary>A delta that holds only the origin's increased total.</summary>
    public static VectorClock Plus(this VectorClock totals, Origin origin, ulong by) =>
        by == 0 ? VectorClock.Empty : VectorClock.Of(new Dot(origin, checked(totals[origin] + by)));

    /// <summary>Adds a removed origin's total to the target's, or drops it if there is no target.</summary>
    public static VectorClock Prune(this VectorClock totals, Origin removed, Origin? collapseInto) =>
        collapseInto is { } into && totals[removed] > 0
            ? totals.Without(removed).With(new Dot(into, checked(totals[into] + totals[removed])))
            : totals.Without(removed);

    /// <summary>Sums the amounts by which each origin's total exceeds its floor.</summary>
    public static Int128 Above(this VectorClock totals, VectorClock floor)
    {
        Int128 sum = 0;
        foreach (ref readonly var entry in totals.Entries)
            sum += entry.Counter - Math.Min(entry.Counter, floor[entry.Origin]);
        return sum;
    }

    /// <summary>The sum.</summary>
    public static Int128 Sum(this VectorClock totals) => totals.Above(VectorClock.Empty);
}
