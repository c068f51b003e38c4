using System.Globalization;

namespace ActorDist.Core.Clocks;

/// <summary>A time of a <see cref="HybridLogicalClock"/>: 48 bits of Unix milliseconds, then a 16-bit counter of events within one.</summary>
/// <param name="Packed">Both in one number, whose order is the order of times.</param>
public readonly record struct HybridTimestamp(ulong Packed) : IComparable<HybridTimestamp>
{
    /// <summary>Highest number of milliseconds (the year 10889).</summary>
    public const long MaxMilliseconds = (1L << 48) - 1;

    /// <summary>Creates a timestamp from 48 bits of Unix milliseconds and a logical counter.</summary>
    public HybridTimestamp(long milliseconds, ushort counter)
        : this((ulong)milliseconds << 16 | counter) =>
        ArgumentOutOfRangeException.ThrowIfGreaterThan((ulong)milliseconds, (ulong)MaxMilliseconds, nameof(milliseconds));

    /// <summary>Unix milliseconds. May be ahead of the local physical clock if a peer's clock is ahead.</summary>
    public long Milliseconds => (long)(Packed >> 16);

    /// <summary>The counter within the millisecond.</summary>
    public ushort Counter => (ushort)Packed;

    /// <summary>The next timestamp. A counter overflow carries into the milliseconds.</summary>
    public HybridTimestamp Next() => new(checked(Packed + 1));

    /// <inheritdoc/>
    public int CompareTo(HybridTimestamp other) => Packed.CompareTo(other.Packed);

    /// <summary>The later one.</summary>
    public static HybridTimestamp Max(HybridTimestamp left, HybridTimestamp right) => left.Packed >= right.Packed ? left : right;

    /// <summary>Earlier.</summary>
    public static bool operator <(HybridTimestamp left, HybridTimestamp right) => left.Packed < right.Packed;

    /// <summary>Later.</summary>
    public static bool operator >(HybridTimestamp left, HybridTimestamp right) => left.Packed > right.Packed;

    /// <summary>Earlier or the same.</summary>
    public static bool operator <=(HybridTimestamp left, HybridTimestamp right) => left.Packed <= right.Packed;

    /// <summary>Later or the same.</summary>
    public static bool operator >=(HybridTimestamp left, HybridTimestamp right) => left.Packed >= right.Packed;

    /// <summary><c>milliseconds+counter</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Milliseconds}+{Counter}");
}
