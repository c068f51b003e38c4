using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Experiments.FailureDetection;

/// <summary>
/// Simulated heartbeats of one process until it crashes: one per second, with network jitter, occasional loss and GC-like pauses.
/// </summary>
/// <param name="Arrivals">Arrival times in ms, ascending.</param>
/// <param name="Crash">The crash time in ms.</param>
internal sealed record Heartbeats(IReadOnlyList<long> Arrivals, long Crash)
{
    /// <summary>Milliseconds between two heartbeats.</summary>
    public const int Interval = 1000;

    private const double JitterMean = 60;
    private const int LostPerMille = 5;
    private const int PausedPerMille = 10;
    private const int ShortestPause = 200;
    private const int LongestPause = 4000;

    /// <summary>Simulates a process that sends the given number of heartbeats.</summary>
    public static Heartbeats Of(SeededRandom random, int count)
    {
        var arrivals = new List<long>(count);
        var (sentAt, last) = (0L, 0L);
        for (var i = 0; i < count; i++)
        {
            sentAt += Interval + (random.Chance(PausedPerMille) ? random.Between(ShortestPause, LongestPause) : 0);
            if (random.Chance(LostPerMille))
                continue;
            var delay = (long)(-JitterMean * Math.Log(1 - random.Unit()));
            // Heartbeats share one connection, so they arrive in order.
            last = Math.Max(last + 1, sentAt + delay);
            arrivals.Add(last);
        }

        return new Heartbeats(arrivals, last + random.Below(Interval));
    }
}
