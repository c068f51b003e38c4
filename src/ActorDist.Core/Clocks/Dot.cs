using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Clocks;

/// <summary>The ID of one event. As an entry of a <see cref="VectorClock"/>, it also covers the origin's earlier events.</summary>
/// <param name="Origin">The event's source.</param>
/// <param name="Counter">The sequence number at that origin, from 1.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Dot(Origin Origin, ulong Counter) : IComparable<Dot>
{
    /// <inheritdoc/>
    public int CompareTo(Dot other)
    {
        var origin = Origin.CompareTo(other.Origin);
        return origin != 0 ? origin : Counter.CompareTo(other.Counter);
    }

    /// <summary>Lower.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Higher.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Lower or equal.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Higher or equal.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;

    /// <summary><c>origin:counter</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Origin}:{Counter}");
}
