using ActorDist.Cluster.Health;
using ActorDist.Cluster.Storage;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>Feeds the <see cref="DiskTrend"/>, so that the doctor has a forecast the first time that it is asked.</summary>
internal sealed class DiskSampler(INodeStorage storage, DiskTrend trend, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        await using var stop = stoppingToken.Register(timer.Dispose);
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            if (storage.SpareBytes is { } spare)
                trend.Add(time.GetElapsedTime(startingTimestamp: 0), spare);
        }
    }
}
