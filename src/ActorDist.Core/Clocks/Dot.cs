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

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;

    /// <summary><c>origin:counter</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Origin}:{Counter}");
}
