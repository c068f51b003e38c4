using System.CommandLine;
using ActorDist.Bench.Commands;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary><c>lab cluster down</c>.</summary>
internal static class DownCommand
{
    public static Command Create() =>
        new Command(
            "down", "Stop the traffic, the dashboard, all nodes and the cloud. The data is kept.").WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var isChosen = (ClusterCommand.TypedHome(parsed) ?? DefaultHome.Chosen) is not null;
            if (!File.Exists(home.SpecFile))
                RejectIfRunning(home, [Path.Combine(home.Folder, DefaultHome.Local), .. DefaultHome.Started()]);
            if (!isChosen && !File.Exists(home.SpecFile))
                throw new ClusterException($"There is no cluster in {home.Folder}. To stop one in another folder, pass --home FOLDER.");
            await TrafficFiles.StopAsync(home, cancellation);
            // Stop the dashboard first, because it may hold the cluster's lock while it starts a node.
            await new ClusterControl(home).EndDashboardAsync(cancellation);
            home = new ClusterHome(home.Folder);
            using var change = home.Lock();
            var alive = home.Alive;
            if (alive.Count == 0 && home.Cloud is null or { State: NodeState.Ended })
            {
                // A killed cloud may have left real servers behind.
                await new ClusterControl(home).KillAllAsync();
                DefaultHome.Forget(home.Folder);
                if (!isChosen)
                    RejectIfRunning(home, DefaultHome.Started());
                Console.WriteLine($"No node is running in {home.Folder}.");
                return CommandAction.Done;
            }

            Console.Error.WriteLine($"ending {Names.Of(alive.Select(node => node.Name))} ...");
            var killed = await new ClusterControl(home).DownAsync(cancellation);
            DefaultHome.Forget(home.Folder);
            Console.WriteLine($"{alive.Count} nodes ended"
                + (killed.Count > 0 ? $"; {Names.Of(killed)} did not leave in time and had to be killed." : "."));
            return CommandAction.Done;
        });

    /// <summary>Fails if the user probably meant one of the other folders.</summary>
    private static void RejectIfRunning(ClusterHome home, string[] others)
    {
        if (others.Select(folder => new ClusterHome(folder)).FirstOrDefault(each => File.Exists(each.SpecFile) && each.Alive.Count > 0) is { } other)
        {
            throw new ClusterException(
                $"No node is running in {home.Folder}, but a cluster runs in {other.Folder}. To stop it, pass that folder with --home.");
        }
    }
}
