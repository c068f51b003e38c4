using System.Diagnostics;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Sends requests at a steady rate: scaling requests to ActorDist nodes, or those of a plan to an application. It is an open loop, so a
/// request that waits does not delay the next one.
/// </summary>
internal sealed class TrafficRun(ClusterHome home, TrafficOptions options, AppRequests? requests = null)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    private readonly DateTimeOffset _startedAt = DateTimeOffset.UtcNow;
    private readonly TrafficSchedule _schedule = new(options);
    private readonly Stopwatch _clock = new();

    /// <summary>Sends until the duration is over, a stop is requested or the audit fails. Returns the final audit in each case.</summary>
    /// <param name="report">Called each second, and once more when the final audit begins.</param>
    /// <param name="stop">Ends the sending.</param>
    /// <exception cref="ClusterException">The plan is invalid, no node is ready, or traffic is already running.</exception>
    public async Task<TrafficStatus> RunAsync(Action<TrafficStatus>? report, CancellationToken stop)
    {
        using ITrafficLoad load = home.Spec.App is null
            ? new ScalingLoad(home, options)
            : new AppLoad(home, requests ?? new AppRequests(new TrafficPlan(), new CheckPlan()));
        using var claim = TrafficFiles.Claim(home);
        await load.PrepareAsync(stop);
        Publish("running");

        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var sending = SendAsync(load, enough.Token);
        var finding = Task.CompletedTask;
        using var seconds = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (!sending.IsCompleted)
        {
            await seconds.WaitForNextTickAsync(CancellationToken.None);
            load.Seconds.End(DateTimeOffset.UtcNow);
            Report(_clock.IsRunning ? "running" : "ending");
            if (load.MustStop || TrafficFiles.IsStopRequested(home) || !File.Exists(home.SpecFile))
                await enough.CancelAsync();
            if (finding.IsCompletedSuccessfully)
                finding = load.FindNodesAsync();
        }

        await (finding.IsFaulted ? finding : sending);
        await load.AuditAsync(() => Report("auditing"), _schedule.Shortfall(_clock.Elapsed));
        return Publish("ended");

        void Report(string state)
        {
            var status = Publish(state);
            report?.Invoke(status);
        }

        TrafficStatus Publish(string state)
        {
            var status = load.Status(state, _startedAt, options.Rate);
            TrafficFiles.Write(home, status);
            return status;
        }
    }

    private async Task SendAsync(ITrafficLoad load, CancellationToken enough)
    {
        _clock.Start();
        while (!_schedule.IsOver && !enough.IsCancellationRequested)
        {
            await Task.Delay(Tick, CancellationToken.None);
            var now = _clock.Elapsed;
            _schedule.StartDue(now, () => load.TryStart(now, enough), load.Seconds);
        }

        _clock.Stop();
        load.Seconds.Queued(0);
        await load.DrainAsync();
    }
}

/// <summary>Requests per second, and for how long. Without a duration, traffic runs until it is stopped.</summary>
internal sealed record TrafficOptions(int Rate, TimeSpan? Duration = null);
