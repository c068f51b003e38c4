using System.Globalization;

namespace ActorDist.Core.Clocks;

/// <summary>
/// A version vector, which counts the events of each origin (Parker et al., "Detection of Mutual Inconsistency in Distributed Systems",
/// 1983). Immutable and sorted by origin. It is never pruned, because pruning makes ordered writes look concurrent and resurrects siblings.
/// </summary>
/// <remarks>
/// <c>Akka.DistributedData.VersionVector</c> is unsuitable because it uses a process-wide counter that restarts at 1. With a durable
/// replica ID, writes after a restart would look older than earlier ones.
/// </remarks>
public readonly struct VectorClock : IEquatable<VectorClock>
{
    private readonly Dot[]? _entries;

    private VectorClock(Dot[] entries) => _entries = entries;

    /// <summary>The history without events.</summary>
    public static VectorClock Empty => default;

    /// <summary>Number of origins.</summary>
    public int Count => _entries?.Length ?? 0;

    /// <summary>The last event of each origin, in the order of origins.</summary>
    public ReadOnlySpan<Dot> Entries => _entries;

    /// <summary>The counter of an origin, or 0 if it has no entry.</summary>
    public ulong this[Origin origin]
    {
        get
        {
            foreach (ref readonly var entry in Entries)
            {
                if (entry.Origin == origin)
                    return entry.Counter;
            }

            return 0;
        }
    }

    /// <summary>Creates a clock from one entry per origin, in any order.</summary>
    /// <exception cref="FormatException">An origin occurs twice, or a counter is 0.</exception>
    public static VectorClock Of(params ReadOnlySpan<Dot> entries)
    {
        var sorted = entries.ToArray();
        Array.Sort(sorted);
        for (var i = 0; i < sorted.Length; i++)
        {
            if (sorted[i].Counter == 0)
                throw new FormatException($"clock: origin {sorted[i].Origin} has the counter 0; counters start at 1");
            if (i > 0 && sorted[i].Origin == sorted[i - 1].Origin)
                throw new FormatException($"clock: origin {sorted[i].Origin} occurs twice");
        }

        return new VectorClock(sorted);
    }

    /// <summary>Like the indexer, but by binary search, for clocks with many entries.</summary>
    internal ulong Search(Origin origin) =>
        Entries[~Entries.BinarySearch(new Dot(origin, 0))..] is [var entry, ..] && entry.Origin == origin ? entry.Counter : 0;

    /// <summary>Wraps entries that are already sorted and have distinct origins.</summary>
    internal static VectorClock OfSorted(Dot[] entries) => new(entries);

    /// <summary>The history with one more event of an origin.</summary>
    public VectorClock Increment(Origin origin) => With(new Dot(origin, checked(this[origin] + 1)));

    /// <summary>Removes an origin's entry. That origin must never create another event.</summary>
    public VectorClock Without(Origin origin) =>
        this[origin] == 0 ? this : new VectorClock([.. Entries.ToArray().Where(entry => entry.Origin != origin)]);

    /// <summary>Raises the origin's counter to include the dot.</summary>
    public VectorClock With(Dot dot)
    {
        var entries = Entries;
        var at = 0;
        while (at < entries.Length && entries[at].Origin < dot.Origin)
            at++;
        var isKnown = at < entries.Length && entries[at].Origin == dot.Origin;
        if (isKnown && entries[at].Counter >= dot.Counter)
            return this;
        var result = new Dot[isKnown ? entries.Length : entries.Length + 1];
        entries[..at].CopyTo(result);
        result[at] = dot;
        entries[(isKnown ? at + 1 : at)..].CopyTo(result.AsSpan(at + 1));
        return new VectorClock(result);
    }

    /// <summary>Whether the clock includes an event.</summary>
    public bool Contains(Dot dot) => this[dot.Origin] >= dot.Counter;

    /// <summary>Compares two clocks causally, without allocating.</summary>
    public Causality Compare(VectorClock other)
    {
        var left = Entries;
        var right = other.Entries;
        if (left == right)
            return Causality.Equal;
        var (i, j) = (0, 0);
        var (isAhead, isBehind) = (false, false);
        while (i < left.Length && j < right.Length)
        {
            ref readonly var mine = ref left[i];
            ref readonly var others = ref right[j];
            if (IsSame(mine.Origin, others.Origin))
            {
                isAhead |= mine.Counter > others.Counter;
                isBehind |= mine.Counter < others.Counter;
                i++;
                j++;
            }
            else if (mine.Origin < others.Origin)
            {
                isAhead = true;
                i++;
            }
            else
            {
                isBehind = true;
                j++;
            }

            if (isAhead && isBehind)
                return Causality.Concurrent;
        }

        isAhead |= i < left.Length;
        isBehind |= j < right.Length;
        return (isAhead, isBehind) switch
        {
            (true, true) => Causality.Concurrent,
            (true, false) => Causality.After,
            (false, true) => Causality.Before,
            _ => Causality.Equal,
        };
    }

    /// <summary>Whether it has all events of the other; equal ones descend from each other.</summary>
    public bool Descends(VectorClock other) => Compare(other) is Causality.After or Causality.Equal;

    /// <summary>Whether it has all events of the other and more.</summary>
    public bool Dominates(VectorClock other) => Compare(other) == Causality.After;

    /// <summary>The pointwise maximum of two clocks. Allocates only if they are concurrent.</summary>
    public VectorClock Merge(VectorClock other)
    {
        switch (Compare(other))
        {
            case Causality.Equal or Causality.After:
                return this;
            case Causality.Before:
                return other;
        }

        var left = Entries;
        var right = other.Entries;
        var shared = 0;
        for (int i = 0, j = 0; i < left.Length && j < right.Length;)
        {
            var order = left[i].Origin.CompareTo(right[j].Origin);
            shared += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }

        var result = new Dot[left.Length + right.Length - shared];
        MergeInto(other, result);
        return new VectorClock(result);
    }

    /// <summary>Writes the merged entries into a buffer, sorted by origin, without allocating.</summary>
    /// <param name="other">The other clock.</param>
    /// <param name="destination">The buffer. The sum of both clocks' lengths is always enough.</param>
    /// <returns>The number of entries written.</returns>
    public int MergeInto(VectorClock other, Span<Dot> destination)
    {
        var left = Entries;
        var right = other.Entries;
        var (i, j, count) = (0, 0, 0);
        while (i < left.Length && j < right.Length)
        {
            ref readonly var mine = ref left[i];
            ref readonly var others = ref right[j];
            if (IsSame(mine.Origin, others.Origin))
            {
                destination[count++] = mine.Counter >= others.Counter ? mine : others;
                i++;
                j++;
            }
            else if (mine.Origin < others.Origin)
            {
                destination[count++] = mine;
                i++;
            }
            else
            {
                destination[count++] = others;
                j++;
            }
        }

        left[i..].CopyTo(destination[count..]);
        count += left.Length - i;
        right[j..].CopyTo(destination[count..]);
        return count + right.Length - j;
    }

    /// <inheritdoc/>
    public bool Equals(VectorClock other) => Entries.SequenceEqual(other.Entries);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is VectorClock other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = new HashCode();
        foreach (ref readonly var entry in Entries)
            hash.Add(entry);
        return hash.ToHashCode();
    }

    /// <summary>Formats the clock with display names for the origins, such as <c>{n1:3, n2:1}</c>.</summary>
    public string ToString(Func<Origin, string> name) =>
        $"{{{string.Join(", ", Entries.ToArray().Select(entry => $"{name(entry.Origin)}:{entry.Counter.ToString(CultureInfo.InvariantCulture)}"))}}}";

    /// <summary>Formats the clock with full origin IDs.</summary>
    public override string ToString() => ToString(origin => origin.ToString());

    /// <summary>Whether the clocks are equal.</summary>
    public static bool operator ==(VectorClock left, VectorClock right) => left.Equals(right);

    /// <summary>Whether the clocks differ.</summary>
    public static bool operator !=(VectorClock left, VectorClock right) => !left.Equals(right);

    /// <summary>Branch-free equality for the hot loops.</summary>
    private static bool IsSame(in Origin left, in Origin right) =>
        (left.Replica.High ^ right.Replica.High | left.Replica.Low ^ right.Replica.Low | left.Epoch ^ right.Epoch) == 0;
}
