using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Traffic;
using ActorDist.Pbm;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster down</c>.</summary>
internal static class DownCommand
{
    public static Command Create() =>
        new Command("down", "Stop the traffic, the dashboard, all nodes and the cloud. The data is kept.").WithAction(RunAsync);

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var home = ClusterCommand.OpenHome(parsed, mayCreate: true);
        var isChosen = ClusterCommand.TypedHome(parsed) is not null;
        var started = isChosen ? [] : Array.FindAll(DefaultHome.Started(), IsRunning);
        if (!File.Exists(home.SpecFile) && started.Length > 0)
        {
            if (started.Length > 1)
                throw new ClusterException(DefaultHome.Ambiguous(started));
            home = new ClusterHome(started[0]);
            Console.WriteLine($"This folder has no cluster. Stopping the one in {home.Folder}.");
        }

        var hasStopped = File.Exists(home.SpecFile) && await StopAsync(home, cancellation);
        DefaultHome.Forget(home.Folder);
        if (hasStopped)
            return CommandAction.Done;

        Console.WriteLine($"No node is running in {home.Folder}.");
        foreach (var folder in started.Where(IsRunning))
            await Console.Error.WriteLineAsync($"note: a cluster runs in {folder}. To stop it, pass that folder with --home.");
        return CommandAction.Done;
    }

    /// <summary>Returns false if neither a node nor the cloud was running.</summary>
    private static async Task<bool> StopAsync(ClusterHome home, CancellationToken cancellation)
    {
        await TrafficFiles.StopAsync(home, cancellation);
        using var change = await home.LockAsync(cancellation);
        HomeContents.RecordShutdown(home);
        var control = new ClusterControl(home);
        await control.EndDashboardAsync(cancellation);
        var alive = home.Alive;
        if (alive.Count == 0 && home.Cloud is null or { State: NodeState.Ended })
        {
            // A killed cloud may have left real servers behind.
            await control.KillAllAsync();
            return false;
        }

        await Console.Error.WriteLineAsync($"ending {Names.Of(alive.Select(node => node.Name))} ...");
        var killed = await control.DownAsync(cancellation);
        var note = killed.Count > 0 ? $"; {Names.Of(killed)} did not leave in time and had to be killed" : "";
        Console.WriteLine($"{alive.Count} nodes ended{note}.");
        return true;
    }

    private static bool IsRunning(string folder)
    {
        try
        {
            return new ClusterHome(folder).Processes.Any(process => process.State != NodeState.Ended);
        }
        catch (ClusterException e)
        {
            // A damaged folder must not keep the user from stopping another cluster.
            Console.Error.WriteLine($"Warning: {e.Message}");
            return false;
        }
    }
}
