using System.CommandLine;
using ActorDist.Bench.Commands;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary>The verbs of <c>lab cluster</c> that act on one node.</summary>
internal static class NodeVerbs
{
    private const int LogLines = 50;

    public static Command Stop()
    {
        var (name, noWait) = (NameArgument(), NoWaitOption());
        return new Command("stop", "Stop a node gracefully with SIGTERM, and show how it hands off its shards and leaves the cluster.")
        {
            name, noWait,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var node = home.Node(parsed.GetRequiredValue(name));
            await using var report = new ChangeReport(home, "stop", [node], isShown: !parsed.GetValue(noWait));
            using (home.Lock())
            {
                if (node.State == NodeState.Running)
                {
                    await report.BeginAsync(cancellation);
                    Console.Error.WriteLine($"{node.Name} is leaving ...");
                }

                await node.StopAsync(ClusterControl.LeaveTimeout, cancellation);
            }

            var health = await report.ShowAsync(cancellation);
            Console.WriteLine($"{node.Name} has left.");
            return Done(health);
        });
    }

    public static Command Start()
    {
        var (name, noWait) = (NameArgument(), NoWaitOption());
        var clockSkew = new Option<string?>("--clock-skew")
        {
            Description = "Skew the node's last-write-wins clock, for example by 250ms or -5s. 0 removes the skew.",
        };
        return new Command(
            "start",
            "Restart a node with its old ports and data, or add a new node, and show the shards that move to it. "
            + "Without a majority, it keeps waiting for its peers. Example: cluster.sh start n6")
        {
            name, clockSkew, noWait,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            using var change = home.Lock();
            var node = parsed.GetRequiredValue(name);
            if (home.Cloud is { } cloud && string.Equals(node, CloudSpec.Name, StringComparison.Ordinal))
            {
                await cloud.StartAsync(cancellation);
                Console.WriteLine($"The cloud is up: {cloud.Spec.Http}");
                return CommandAction.Done;
            }

            new ClusterControl(home).Place(node);
            if (home.Node(node) is { State: not NodeState.Ended } alive)
            {
                throw new ClusterException(alive.State == NodeState.Paused
                    ? $"{node} is paused. Run: cluster.sh resume {node}"
                    : $"{node} runs already (pid {alive.Identity?.Pid}).");
            }

            if (parsed.GetValue(clockSkew) is { } skew)
                home.Save(home.Spec.WithClockSkew(node, skew));

            await using var report = new ChangeReport(home, "start", [home.Node(node)], isShown: !parsed.GetValue(noWait));
            await report.BeginAsync(cancellation);
            var isReady = false;
            await StartProgress.ShowAsync(
                $"starting {node}",
                async progress => isReady = await new NodeStarter(home, progress).StartAsync([node], withReplicas: false, cancellation));

            // Release the lock, so that other commands can change the cluster while this one only watches.
            change.Dispose();
            var health = isReady ? await report.ShowAsync(cancellation) : await ClusterHealth.SettledAsync(home, cancellation);
            Console.WriteLine(isReady ? $"{node} is up: {home.Node(node).Spec.Http}" : $"{node} is running and waiting for its peers.");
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
            using (home.Lock())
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
            using (home.Lock())
            {
                if (process.State == NodeState.Paused)
                    FaultLog.Append(home, "resume", process.Name);
                await process.ResumeAsync(cancellation);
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

    private static int Done(ClusterHealth? health)
    {
        if (health is not null)
            Console.WriteLine(health);
        return CommandAction.Done;
    }

    private static Argument<string> NameArgument() => new("name") { Description = "A node name such as n1, or cloud." };
}
