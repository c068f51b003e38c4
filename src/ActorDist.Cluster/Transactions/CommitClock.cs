using ActorDist.Cluster.Clocks;
using ActorDist.Core.Clocks;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Implements Spanner's commit wait (Corbett et al., OSDI 2012, section 4.2.1). A transaction becomes visible only after every clock has
/// passed its timestamp, so any transaction that starts after its reply gets a later one.
/// </summary>
internal sealed class CommitClock(NodeClock clock)
{
    /// <summary>Takes a timestamp, and waits until it has certainly passed.</summary>
    /// <returns>Unix milliseconds.</returns>
    public async Task<long> TakeTimestampAsync(CommitTimestamp requested)
    {
        var timestamp = Now(requested).Latest;
        while (requested.Waits && Now(requested).CommitWait(timestamp) is > 0 and var wait)
            await Task.Delay(TimeSpan.FromMilliseconds(wait));
        return timestamp;
    }

    private TimeInterval Now(CommitTimestamp requested) =>
        TimeInterval.Around(clock.GetUtcNow().ToUnixTimeMilliseconds(), (long)Math.Ceiling(requested.ClockBound.TotalMilliseconds));
}
