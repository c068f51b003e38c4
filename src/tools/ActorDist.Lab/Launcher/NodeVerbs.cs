using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The verbs of <c>lab cluster</c> that act on one node.</summary>
internal static class NodeVerbs
{
    private const int LogLines = 50;

    private static readonly TimeSpan CloudStopTimeout = TimeSpan.FromSeconds(10);

    public static Command Stop()
    {
        var (name, noWait) = (NameArgument(), NoWaitOption());
        return new Command("stop", "Stop a node gracefully with SIGTERM, and show how it hands off its shards and leaves the cluster.")
        {
            name, noWait,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var process = home.Process(parsed.GetRequiredValue(name));
            if (process is not NodeProcess node)
                return await StopCloudAsync(home, process, cancellation);

            await using var report = new ChangeReport(home, "stop", [node], isShown: !parsed.GetValue(noWait));
            Task leaving;
            using (await home.LockAsync(cancellation))
            {
                if (node.State == NodeState.Running)
                {
                    await report.BeginAsync(cancellation);
                    Console.Error.WriteLine($"{node.Name} is leaving ...");
                }

                leaving = node.StopAsync(ClusterControl.LeaveTimeout, cancellation);
            }

            await leaving;
            var health = await report.ShowAsync(cancellation);
            Console.WriteLine($"{node.Name} has left.");
            return Done(health);
        });
    }

    public static Command Pause()
    {
        var name = NameArgument();
        var watch = new Option<bool>("--watch") { Description = "Show phi rising to its threshold, and then the failover." };
        return new Command(
            "pause",
            "Pause a node with SIGSTOP, leaving its connections open. A long pause gets it downed. Example: cluster.sh pause n2 --watch")
        {
            name, watch,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var process = home.Process(parsed.GetRequiredValue(name));
            await using var report = new ChangeReport(home, "pause", [process], isShown: parsed.GetValue(watch));
            using (await home.LockAsync(cancellation))
            {
                if (process.State == NodeState.Running)
                    await report.BeginAsync(cancellation);
                await process.PauseAsync(cancellation);
            }

            var health = await report.ShowAsync(cancellation);
            if (health is null)
                Console.WriteLine(Installation.Current.Hint($"{process.Name} is paused. Resume it with: cluster.sh resume {process.Name}"));
            return Done(health);
        });
    }

    public static Command Resume()
    {
        var name = NameArgument();
        return new Command("resume", "Resume a paused node with SIGCONT.") { name }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var process = home.Process(parsed.GetRequiredValue(name));
            using (await home.LockAsync(cancellation))
            {
                if (process.State == NodeState.Paused)
                    FaultLog.Append(home, "resume", process.Name);
                await PausedProcess.ResumeAsync(home, process, cancellation);
            }

            Console.WriteLine($"{process.Name} has resumed.");
            return Done(await ClusterHealth.SettledAsync(home, cancellation));
        });
    }

    public static Command Logs()
    {
        var name = NameArgument();
        return new Command("logs", $"Show the last {LogLines} lines of a node's output and the path of its log.") { name }
            .WithAction((parsed, _) =>
            {
                var node = ClusterCommand.OpenHome(parsed).Process(parsed.GetRequiredValue(name));
                Console.Error.WriteLine(node.ConsoleLog);
                foreach (var line in node.LogTail(LogLines))
                {
                    Console.WriteLine(line);
                }

                return Task.FromResult(CommandAction.Done);
            });
    }

    public static Option<bool> NoWaitOption() => new("--no-wait") { Description = "Skip the timeline and the wait for the shards." };

    private static async Task<int> StopCloudAsync(ClusterHome home, OwnedProcess cloud, CancellationToken cancellation)
    {
        using var change = await home.LockAsync(cancellation);
        if (cloud.State == NodeState.Ended)
            throw new ClusterException("The cloud does not run. Start it with: cluster.sh start cloud");

        FaultLog.Append(home, "stop", cloud.Name);
        await cloud.EndAsync(CloudStopTimeout, cancellation);
        Console.WriteLine(Installation.Current.Hint("The cloud has stopped. Bring it back with: cluster.sh start cloud"));
        return CommandAction.Done;
    }

    private static int Done(ClusterHealth? health)
    {
        if (health is not null)
            Console.WriteLine(health);
        return CommandAction.Done;
    }

    private static Argument<string> NameArgument() => new("name") { Description = "A node name such as n1, or cloud." };
}
