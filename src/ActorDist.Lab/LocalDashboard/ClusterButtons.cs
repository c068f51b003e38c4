using System.Globalization;
using ActorDist.Lab.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The dashboard's actions. Each reads the cluster's folder again, because a script may have changed it.</summary>
/// <param name="folder">The cluster's home.</param>
/// <param name="shutdown">Ends the actions. Closing the page does not.</param>
internal sealed class ClusterButtons(string folder, CancellationToken shutdown)
{
    public async Task ChangeNodeAsync(string name, string verb)
    {
        var home = new ClusterHome(folder);
        using var change = home.Lock();
        var node = home.Node(name);
        Func<Task> act = (verb, node.State) switch
        {
            ("kill", not NodeState.Ended) => () => node.KillAsync(shutdown),
            ("stop", NodeState.Running) => () => node.StopAsync(ClusterControl.LeaveTimeout, shutdown),
            ("pause", NodeState.Running) => () => node.PauseAsync(shutdown),
            ("resume", NodeState.Paused) => () => node.ResumeAsync(shutdown),
            ("start", NodeState.Ended) => () => StartAsync(home, name),
            _ => throw new ClusterException($"Cannot {verb} {name}, whose process is {node.State.ToString().ToLowerInvariant()}."),
        };
        FaultLog.Append(home, verb, name);
        await act();
    }

    public async Task AddNodeAsync()
    {
        var home = new ClusterHome(folder);
        using var change = home.Lock();
        var number = Enumerable.Range(1, NodeSpec.MaxNodes).Except(home.Nodes.Select(node => node.Spec.Number)).FirstOrDefault();
        if (number == 0)
            throw new ClusterException($"A local cluster has at most {NodeSpec.MaxNodes} nodes.");
        FaultLog.Append(home, "start", $"n{number}");
        await StartAsync(home, $"n{number}");
    }

    public Task PartitionAsync(string[] side)
    {
        var home = new ClusterHome(folder);
        string[] others = [.. home.Alive.Except(side.Select(home.Node)).Select(node => node.Name)];
        if (others.Length == 0)
            throw new ClusterException($"Cannot cut off {Names.Of(side)}: no node is left on the other side.");
        FaultLog.Append(home, "partition", side);
        return new FaultSwitchLinks(() => home.Nodes).BreakAsync(new LinkFault.Partition(side, others), shutdown);
    }

    public Task HealAsync()
    {
        var home = new ClusterHome(folder);
        FaultLog.Append(home, "heal");
        return new FaultSwitchLinks(() => home.Nodes).HealAsync(shutdown);
    }

    /// <summary>Returns after the first second of traffic, which continues in the background.</summary>
    public async Task StartTrafficAsync(string rateText)
    {
        if (!int.TryParse(rateText, CultureInfo.InvariantCulture, out var rate) || rate is < 1 or > TrafficCommand.MaxRate)
            throw new ClusterException($"The rate must be from 1 to {TrafficCommand.MaxRate} requests per second; it is '{rateText}'.");
        var home = new ClusterHome(folder);
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await await Task.WhenAny(started.Task, RunAsync());

        async Task RunAsync()
        {
            try
            {
                await new TrafficRun(home, new TrafficOptions(rate)).RunAsync(_ => started.TrySetResult(), shutdown);
            }
            catch (Exception e) when (started.Task.IsCompleted)
            {
                // The request has been answered. The page shows this run's verdict as unknown.
                await Console.Error.WriteLineAsync($"The traffic failed: {e}");
            }
        }
    }

    public Task StopTrafficAsync() => TrafficFiles.StopAsync(new ClusterHome(folder), shutdown);

    private async Task StartAsync(ClusterHome home, string node)
    {
        if (!await new NodeStarter(home, new Progress<string>()).StartAsync([node], withReplicas: false, shutdown))
            throw new ClusterException($"{node} is running, but waits for its peers. Heal the links and restart the other nodes.");
    }
}
