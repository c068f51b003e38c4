using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>
/// Kills any process of the cluster whose pid file is deleted, as by <c>git clean</c>. No command could find it afterwards, and it would
/// keep its ports. The dashboard runs the guard, because a paused node could not end itself.
/// </summary>
internal sealed class OrphanGuard(string folder)
{
    /// <summary>Deleting a folder takes time, so the guard keeps looking for this many rounds after the dashboard has ended.</summary>
    private const int LastRounds = 8;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<ProcessIdentity, OwnedProcess> _known = [];
    private bool _isDashboardOrphaned;

    /// <summary>Guards the processes while the dashboard runs. Cancels the dashboard if its own pid file is deleted.</summary>
    public async Task RunAsync(Func<CancellationToken, Task> dashboard, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        KillOrphans();
        var serving = dashboard(stop.Token);
        while (!serving.IsCompleted && !_isDashboardOrphaned)
        {
            await Task.Delay(Interval, CancellationToken.None);
            KillOrphans();
        }

        await stop.CancelAsync();
        for (var round = 0; round < LastRounds && !cancellation.IsCancellationRequested; round++)
        {
            await Task.Delay(Interval, CancellationToken.None);
            KillOrphans();
        }

        if (!_isDashboardOrphaned)
            await serving;
    }

    private void KillOrphans()
    {
        foreach (var (identity, _) in _known.Where(each => each.Value.Identity != each.Key).ToList())
        {
            // After an ordinary restart, the old process has ended and gets no signal.
            _known.Remove(identity);
            if (identity.Pid == Environment.ProcessId)
                _isDashboardOrphaned = true;
            else
                identity.Send(Signal.Kill);
        }

        foreach (var process in new ClusterHome(folder).Processes)
        {
            if (process.Identity is { } identity)
                _known[identity] = process;
        }
    }
}
