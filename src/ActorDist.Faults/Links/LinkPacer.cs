using ActorDist.Cluster.Faults.Links;

namespace ActorDist.Faults.Links;

/// <summary>
/// Computes arrival times on a slow link. Frames are transmitted in order at the link's rate, which all its connections share, and then
/// delayed. Not thread-safe.
/// </summary>
/// <param name="rule">The delay, jitter, rate and loss.</param>
/// <param name="random">Returns uniform random numbers in [0, 1).</param>
internal sealed class LinkPacer(LinkRule rule, Func<double> random)
{
    /// <summary>The delay that a lost segment adds on an idle TCP connection: Linux's minimum retransmission timeout.</summary>
    public static readonly TimeSpan Retransmission = TimeSpan.FromMilliseconds(200);

    private TimeSpan _free;

    /// <summary>Returns a frame's arrival time.</summary>
    /// <param name="bytes">The frame's length.</param>
    /// <param name="now">The send time, on a monotonic clock.</param>
    public TimeSpan Arrival(int bytes, TimeSpan now)
    {
        if (_free < now)
            _free = now;
        if (rule.Rate is { } rate)
            _free += TimeSpan.FromSeconds((double)bytes / rate);
        var arrival = _free + rule.Delay;
        if (rule.Jitter > TimeSpan.Zero)
            arrival += rule.Jitter * ((2 * random()) - 1);
        // The loop ends because the loss probability is at most MaxLoss.
        while (rule.Loss > 0 && random() < rule.Loss)
            arrival += Retransmission;
        return arrival;
    }
}
