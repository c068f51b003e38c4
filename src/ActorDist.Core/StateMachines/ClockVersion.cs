namespace ActorDist.Core.StateMachines;

/// <summary>
/// A version taken from the wall clock: the Unix time in microseconds. No register changes once per microsecond, so it is above every
/// version that an earlier cluster reached, even if nothing is left of that cluster.
/// </summary>
internal static class ClockVersion
{
    /// <summary>No register reaches this version by counting its changes, so a version at or above it stems from a clock.</summary>
    public const long Lowest = 1L << 40;

    /// <summary>The year 2223. A clock that is further ahead still leaves 10^15 versions below 2^53, where JSON is exact.</summary>
    public const long Highest = 8_000_000_000_000_000;

    public static long At(long unixMicroseconds) => Math.Min(unixMicroseconds, Highest);
}
