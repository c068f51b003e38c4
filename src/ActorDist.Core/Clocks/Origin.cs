using System.Globalization;
using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Clocks;

/// <summary>
/// The source of a sequence of dots: a replica and an epoch. A replica that no longer stores a key does not know its last counter, so it
/// switches to a new epoch to avoid reusing a dot. Riak calls this an actor.
/// </summary>
/// <param name="Replica">The replica.</param>
/// <param name="Epoch">The number of the sequence on that replica, from 1.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Origin(ReplicaId Replica, ulong Epoch) : IComparable<Origin>
{
    /// <inheritdoc/>
    public int CompareTo(Origin other)
    {
        var replica = Replica.CompareTo(other.Replica);
        return replica != 0 ? replica : Epoch.CompareTo(other.Epoch);
    }

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(Origin left, Origin right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(Origin left, Origin right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(Origin left, Origin right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(Origin left, Origin right) => left.CompareTo(right) >= 0;

    /// <summary>Disk and epoch, <c>disk.epoch</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Replica}.{Epoch}");
}
