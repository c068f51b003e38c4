using System.CommandLine;
using System.Diagnostics;
using ActorDist.Bench.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary>The verbs of <c>lab cluster</c> that act on one node.</summary>
internal static class NodeVerbs
{
    private const int LogLines = 50;

    public static Command Kill()
    {
        var name = NameArgument();
        var noWait = new Option<bool>("--no-wait") { Description = "Return once the process is dead, without waiting for its shards." };
        return new Command(
            "kill",
            $"Kill a node with SIGKILL, wait up to {ShardFailover.Timeout.TotalSeconds:0} s for its request shards to restart, "
            + "and show where they went. Example: cluster.sh kill n2")
        {
            name, noWait,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            var node = parsed.GetRequiredValue(name);
            ShardFailover? failover = null;
            long killedAt;
            using (home.Lock())
            {
                var process = home.Process(node);
                if (!parsed.GetValue(noWait) && process is NodeProcess victim)
                    failover = await ShardFailover.BeforeKillAsync(home, victim, cancellation);
                killedAt = Stopwatch.GetTimestamp();
                await process.KillAsync(cancellation);
            }

            Console.WriteLine(Installation.Current.Hint($"{node} is dead. Bring it back with: cluster.sh start {node}"));
            if (failover is not null)
                await failover.ReportAsync(killedAt, cancellation);
            if (!parsed.GetValue(noWait))
                Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
            return CommandAction.Done;
        });
    }

    public static Command Stop() => Verb(
        "stop",
        "Stop a node gracefully with SIGTERM. It hands off its shards and leaves the cluster.",
        async (home, name, cancellation) =>
        {
            var node = home.Node(name);
            Console.Error.WriteLine($"{name} is leaving ...");
            await node.StopAsync(ClusterControl.LeaveTimeout, cancellation);
            Console.WriteLine($"{name} has left.");
            Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
        });

    public static Command Start()
    {
        var name = NameArgument();
        var clockSkew = new Option<string?>("--clock-skew")
        {
            Description = "Skew the node's last-write-wins clock, for example by 250ms or -5s. 0 removes the skew.",
        };
        return new Command(
            "start",
            "Restart a node with its old ports and data, or add a new node. Without a majority, it keeps waiting for its peers. Example: cluster.sh start n6")
        {
            name, clockSkew,
        }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            using var change = home.Lock();
            var node = parsed.GetRequiredValue(name);
            var control = new ClusterControl(home);
            if (home.Cloud is { } cloud && string.Equals(node, CloudSpec.Name, StringComparison.Ordinal))
            {
                await cloud.StartAsync(cancellation);
                Console.WriteLine($"The cloud is up: {cloud.Spec.Http}");
                return CommandAction.Done;
            }

            control.Place(node);
            if (home.Node(node) is { State: not NodeState.Ended } alive)
                throw new ClusterException(alive.State == NodeState.Paused ? $"{node} is paused. Run: cluster.sh resume {node}" : $"{node} runs already (pid {alive.Identity?.Pid}).");
            if (parsed.GetValue(clockSkew) is { } skew)
            {
                home.Save(home.Spec.WithClockSkew(node, skew));
            }

            var isReady = false;
            await StartProgress.ShowAsync(
                $"starting {node}", async progress => isReady = await new NodeStarter(home, progress).StartAsync([node], withReplicas: false, cancellation));
            Console.WriteLine(isReady ? $"{node} is up: {home.Node(node).Spec.Http}" : $"{node} is running and waiting for its peers.");
            Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
            return CommandAction.Done;
        });
    }

    public static Command Pause() => Verb(
        "pause",
        "Pause a node with SIGSTOP, leaving its connections open. A long pause gets it downed.",
        async (home, name, cancellation) =>
        {
            await home.Process(name).PauseAsync(cancellation);
            Console.WriteLine(Installation.Current.Hint($"{name} is paused. Resume it with: cluster.sh resume {name}"));
        });

    public static Command Resume() => Verb(
        "resume",
        "Resume a paused node with SIGCONT.",
        async (home, name, cancellation) =>
        {
            await home.Process(name).ResumeAsync(cancellation);
            Console.WriteLine($"{name} has resumed.");
            Console.WriteLine(await ClusterHealth.SettledAsync(home, cancellation));
        });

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

    private static Command Verb(string verb, string description, Func<ClusterHome, string, CancellationToken, Task> act)
    {
        var name = NameArgument();
        return new Command(verb, description) { name }.WithAction(async (parsed, cancellation) =>
        {
            var home = ClusterCommand.OpenHome(parsed);
            using var change = home.Lock();
            await act(home, parsed.GetRequiredValue(name), cancellation);
            return CommandAction.Done;
        });
    }

    private static Argument<string> NameArgument() => new("name") { Description = "A node name such as n1, or cloud." };
}
