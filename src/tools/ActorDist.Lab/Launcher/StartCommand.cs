using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster start</c>.</summary>
internal static class StartCommand
{
    public static Command Create()
    {
        var names = new Argument<string[]>("name") { Description = "Nodes such as n1, or cloud.", Arity = ArgumentArity.OneOrMore };
        names.Validators.Add(result =>
        {
            if (result.Tokens.FirstOrDefault(token => token.Value.StartsWith('-')) is { } option)
                result.AddError($"Unrecognized option '{option.Value}'.");
        });
        var noWait = NodeVerbs.NoWaitOption();
        var clockSkew = new Option<string?>("--clock-skew")
        {
            Description = "Skew the node's last-write-wins clock, for example by 250ms or -5s. 0 removes the skew.",
        };
        return new Command(
            "start",
            "Restart nodes with their old ports, data and application build, or add new nodes, and show the shards that move to them. "
            + "Without a majority, a node keeps waiting for its peers. Example: cluster.sh start n2 n6")
        {
            names, clockSkew, noWait,
        }.WithAction((parsed, cancellation) => RunAsync(
            ClusterCommand.OpenHome(parsed),
            [.. parsed.GetRequiredValue(names).Distinct(StringComparer.Ordinal)],
            parsed.GetValue(clockSkew),
            showsTimeline: !parsed.GetValue(noWait),
            cancellation));
    }

    private static async Task<int> RunAsync(
        ClusterHome home, string[] names, string? clockSkew, bool showsTimeline, CancellationToken cancellation)
    {
        var hasCloud = home.Spec.Cloud is not null;
        var nodes = Array.FindAll(names, name => !(hasCloud && name is CloudSpec.Name));
        if (clockSkew is not null && home.Spec.App is not null)
            throw new ClusterException("--clock-skew applies only to ActorDist nodes, not to an application.");

        using var change = await home.LockAsync(cancellation);
        foreach (var process in home.Processes.IntersectBy(names, process => process.Name, StringComparer.Ordinal))
            RequireEnded(process);

        var starter = new NodeStarter(home, nodes);
        starter.Prepare(clockSkew);
        if (nodes.Length < names.Length)
        {
            await SideProcesses.StartCloudAsync(home, cancellation);
            await SideProcesses.StartDashboardAsync(home, cancellation);
            Console.WriteLine($"The cloud is up: {home.Cloud!.Spec.Http}");
        }

        if (nodes.Length == 0)
            return CommandAction.Done;

        await using var report = new ChangeReport(home, "start", [.. nodes.Select(home.Node)], showsTimeline);
        await report.BeginAsync(cancellation);
        await starter.LaunchAsync(cancellation);
        change.Dispose();

        var isReady = false;
        await StartProgress.ShowAsync($"starting {Names.Of(nodes)}", async shown => isReady = await starter.WaitAsync(shown, cancellation));
        var health = isReady ? await report.ShowAsync(cancellation) : await ClusterHealth.SettledAsync(home, cancellation);
        foreach (var name in nodes)
            Console.WriteLine(await DescribeAsync(home.Node(name), isReady, cancellation));
        if (health is not null)
            Console.WriteLine(health);
        return nodes.All(name => home.Node(name).State == NodeState.Running) ? CommandAction.Done : CommandAction.Failed;
    }

    private static void RequireEnded(OwnedProcess process)
    {
        if (process.State == NodeState.Paused)
            throw new ClusterException($"{process.Name} is paused. Run: cluster.sh resume {process.Name}");
        if (process.State == NodeState.Running)
            throw new ClusterException($"{process.Name} runs already (pid {process.Identity?.Pid}).");
    }

    private static async Task<string> DescribeAsync(NodeProcess node, bool areAllReady, CancellationToken cancellation)
    {
        if (node.State != NodeState.Running)
            return $"{node.Name} was started, but has been ended or paused since.";
        if (areAllReady || await node.Client.IsReadyAsync(cancellation))
            return $"{node.Name} is up: {node.Spec.AppHttp ?? node.Spec.Http}";
        return $"{node.Name} is running and waiting for its peers.";
    }
}
