using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Lab.LocalDashboard;

/// <summary><c>lab cluster serve</c>: the process that <c>up</c> starts and <c>down</c> ends.</summary>
internal static class DashboardCommand
{
    public static Command Create() =>
        new Command("serve", "Serve the local cluster's dashboard. The up command runs this for you.") { Hidden = true }
            .WithAction((parsed, cancellation) => RunAsync(ClusterCommand.OpenHome(parsed), cancellation));

    private static async Task<int> RunAsync(ClusterHome home, CancellationToken cancellation)
    {
        await new OrphanGuard(home.Folder).RunAsync(token => ServeAsync(home, token), cancellation);
        return CommandAction.Done;
    }

    private static async Task ServeAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Spec.DashboardPort is not { } port || !FreePorts.IsFree(port))
            throw new ClusterException("The dashboard has no free port. To start it or to see its address, run: cluster.sh up");
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        await using var watch = await TimelineWatch.StartAsync(home, ClusterRecorder.PollInterval, stop.Token);
        using var recorder = new ClusterRecorder(home.Folder, watch);
        await recorder.PollAsync(stop.Token);
        recorder.Record();
        await recorder.PollGroupAsync(stop.Token);
        await using var host = DashboardHost.Create(port, recorder, new ClusterButtons(home.Folder, stop.Token));
        await host.StartAsync(stop.Token);

        // If the recorder fails, the process ends. Otherwise the page would show an old state as live.
        var ended = await Task.WhenAny(recorder.RunAsync(stop.Token), host.WaitForShutdownAsync(stop.Token));
        await stop.CancelAsync();
        await ended;
    }
}
