using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Provides the groups for scaling requests, each of which takes one request at a time. Creating a group is the slowest operation, so a
/// group per waiting request would overload a cluster that is already slow.
/// </summary>
internal sealed class GroupSupply(string run, TrafficOptions options, TrafficGroups groups, TrafficTenant tenant) : IDisposable
{
    private const int ParallelCreations = 8;

    /// <summary>A new cluster keeps up with this rate even while it compiles the request path.</summary>
    private const int MaxColdRate = 20;

    private const int WarmUpRequestsPerGroup = 5;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan CreationPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PreparationTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan WarmUpTimeout = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _ended = new();
    private Task _growing = Task.CompletedTask;
    private int _names;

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
    }

    /// <summary>The next request, or null if all groups are busy.</summary>
    public ScalingRequest? Next(TimeSpan now)
    {
        // Replace stalled groups one at a time, so that requests for a dead node's shards do not hold up all the others.
        var needsGroup = groups.Usable(now) * 2 <= UsualGroups;
        if (needsGroup && _growing.IsCompletedSuccessfully && groups.Count < TrafficGroups.MaxGroups)
            _growing = AddGroupAsync(_ended.Token);
        return groups.Next(now);
    }

    /// <summary>Stops creating groups.</summary>
    public async Task EndAsync()
    {
        await _ended.CancelAsync();
        await Task.WhenAny(_growing);
        if (_growing.IsFaulted)
            await _growing;
    }

    public void Dispose() => _ended.Dispose();

    /// <summary>A failed creation may still take effect, so its name is never used again.</summary>
    private async Task AddGroupAsync(CancellationToken cancellation)
    {
        if (await tenant.TryCreateAsync($"{run}-g{++_names}", cancellation) is { } group)
            groups.Add(group);
        else
            await Task.Delay(CreationPause, cancellation);
    }
}
