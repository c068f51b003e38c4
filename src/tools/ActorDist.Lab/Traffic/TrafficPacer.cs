using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Starts requests on schedule, each in an idle group. If all groups are busy, requests queue here. Creating a group is the slowest
/// operation, so a group per waiting request would overload a cluster that is already slow.
/// </summary>
internal sealed class TrafficPacer(string run, TrafficOptions options, TrafficGroups groups, TrafficTenant tenant, TrafficMeter meter)
{
    private const int ParallelCreations = 8;

    /// <summary>A new cluster keeps up with this rate even while it compiles the request path.</summary>
    private const int MaxColdRate = 20;

    private const int WarmUpRequestsPerGroup = 5;

    /// <summary>A request that has queued for this long is skipped.</summary>
    private static readonly TimeSpan MaxQueueTime = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan CreationPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PreparationTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan WarmUpTimeout = TimeSpan.FromSeconds(10);

    private readonly Stopwatch _clock = new();
    private int _names;
    private long _sent;
    private long _skipped;

    /// <summary>Enough groups for the rate if a request and the read after it take half a second.</summary>
    private int UsualGroups => Math.Clamp(options.Rate / 2, 4, 64);

    /// <summary>Creates the first groups.</summary>
    /// <exception cref="ClusterException">No group could be created.</exception>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        var preparing = Stopwatch.StartNew();
        while (groups.Count < UsualGroups && preparing.Elapsed < PreparationTimeout)
        {
            var batch = Math.Min(UsualGroups - groups.Count, ParallelCreations);
            await Task.WhenAll(Enumerable.Range(0, batch).Select(_ => AddGroupAsync(cancellation)));
        }

        if (groups.Count == 0)
            throw new ClusterException($"The traffic's groups could not be created: {tenant.LastError}");
    }

    /// <summary>Sends a few requests before the schedule begins. At a high rate, a cold start would leave a long backlog.</summary>
    public async Task WarmUpAsync(Action<ScalingRequest> start, CancellationToken enough)
    {
        if (options.Rate <= MaxColdRate)
            return;

        var left = groups.Count * WarmUpRequestsPerGroup;
        var warming = Stopwatch.StartNew();
        while ((left > 0 || !groups.AreAllIdle) && warming.Elapsed < WarmUpTimeout && !enough.IsCancellationRequested)
        {
            for (; left > 0 && groups.Next(TimeSpan.Zero) is { } request; left--)
                start(request);
            await Task.Delay(Tick, CancellationToken.None);
        }

        meter.BeginSecond();
    }

    /// <summary>Calls <paramref name="start"/> with each request once it is due and has an idle group.</summary>
    public async Task RunAsync(Action<ScalingRequest> start, CancellationToken enough)
    {
        var total = options.Duration is { } duration ? (long)(duration.TotalSeconds * options.Rate) : long.MaxValue;
        using var ended = new CancellationTokenSource();
        var growing = Task.CompletedTask;
        _clock.Start();
        while (_sent + _skipped < total && !enough.IsCancellationRequested)
        {
            await Task.Delay(Tick, CancellationToken.None);
            StartDueRequests(total, start);

            // Replace stalled groups one at a time, so that requests for a dead node's shards do not hold up all the others.
            var needsGroup = groups.Usable(_clock.Elapsed) * 2 <= UsualGroups;
            if (needsGroup && growing.IsCompletedSuccessfully && groups.Count < TrafficGroups.MaxGroups)
                growing = AddGroupAsync(ended.Token);
        }

        _clock.Stop();
        meter.Queued(0);
        await ended.CancelAsync();
        await Task.WhenAny(growing);
        if (growing.IsFaulted)
            await growing;
    }

    /// <summary>Says how far the run fell short of its rate. Null if it skipped nothing and ended less than a second behind.</summary>
    public string? Shortfall()
    {
        var seconds = _clock.Elapsed.TotalSeconds;
        if (_skipped == 0 && _sent >= (seconds - 1) * options.Rate)
            return null;

        return $"The rate of {options.Rate} requests/s was not reached: {_sent} were sent in {seconds:0.0} s, and {_skipped} skipped.";
    }

    private void StartDueRequests(long total, Action<ScalingRequest> start)
    {
        // Requests are due in the middle of their intervals, so that they do not fall on the boundaries of the one-second samples.
        var now = _clock.Elapsed;
        var due = Math.Min(total, (long)((now.TotalSeconds * options.Rate) + 0.5));
        while (_sent + _skipped < due)
        {
            var queued = now - TimeSpan.FromSeconds((_sent + _skipped + 0.5) / options.Rate);
            if (queued > MaxQueueTime)
            {
                _skipped++;
                meter.Skipped();
            }
            else if (groups.Next(now) is { } request)
            {
                _sent++;
                start(request);
            }
            else
            {
                break;
            }
        }

        meter.Queued((int)(due - _sent - _skipped));
    }

    /// <summary>A failed creation may still take effect, so its name is never used again.</summary>
    private async Task AddGroupAsync(CancellationToken cancellation)
    {
        if (await tenant.TryCreateAsync($"{run}-g{++_names}", cancellation) is { } group)
            groups.Add(group);
        else
            await Task.Delay(CreationPause, cancellation);
    }
}
