using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Clocks;

/// <summary>
/// A reading of a clock with its uncertainty, in the manner of TrueTime (Corbett et al., "Spanner", OSDI 2012, section 3): true time
/// lies within it if, and only if, the uncertainty that was configured is right. Nothing here bounds the error of a clock, so no claim
/// of external consistency rests on it.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct TimeInterval
{
    private TimeInterval(long earliest, long latest)
    {
        Earliest = earliest;
        Latest = latest;
    }

    /// <summary>The lower bound of true time, in Unix milliseconds.</summary>
    public long Earliest { get; }

    /// <summary>The upper bound of true time, in Unix milliseconds.</summary>
    public long Latest { get; }

    /// <summary>Creates the interval around a clock reading.</summary>
    /// <param name="reading">Unix milliseconds.</param>
    /// <param name="uncertainty">Milliseconds that the clock may be wrong by, either way.</param>
    public static TimeInterval Around(long reading, long uncertainty)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(uncertainty);
        return new TimeInterval(reading - uncertainty, checked(reading + uncertainty));
    }

    /// <summary>Whether a time has certainly passed.</summary>
    public bool IsAfter(long time) => Earliest > time;

    /// <summary>Whether a time is certainly still to come.</summary>
    public bool IsBefore(long time) => Latest < time;

    /// <summary>Whether this interval ends before the other starts, so that their order is certain.</summary>
    public bool IsBefore(TimeInterval other) => Latest < other.Earliest;

    /// <summary>Whether the order of two readings is unknown.</summary>
    public bool Overlaps(TimeInterval other) => !IsBefore(other) && !other.IsBefore(this);

    /// <summary>Milliseconds until a time has certainly passed, or 0 if it has. This is Spanner's commit wait.</summary>
    public long CommitWait(long time) => IsAfter(time) ? 0 : checked(time - Earliest + 1);

    /// <summary><c>[earliest, latest]</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"[{Earliest}, {Latest}]");
}
