namespace ActorDist.Cluster.Registers.Watching;

internal static class Timeouts
{
    /// <summary>A timeout that .NET's timers accept. One above their limit of about 24 days is infinite, and an elapsed one is zero.</summary>
    public static TimeSpan ForTimer(TimeSpan timeout) =>
        timeout == Timeout.InfiniteTimeSpan || timeout.TotalMilliseconds > int.MaxValue ? Timeout.InfiniteTimeSpan
        : timeout < TimeSpan.Zero ? TimeSpan.Zero
        : timeout;
}
