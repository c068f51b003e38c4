using System.Globalization;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Lab.Timelines;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The dashboard's actions. Each reads the cluster's folder again, because a script may have changed it.</summary>
/// <param name="folder">The cluster's home.</param>
/// <param name="shutdown">Ends the actions. Closing the page does not.</param>
internal sealed class ClusterButtons(string folder, CancellationToken shutdown)
{
    /// <summary>Without <paramref name="waits"/>, a start returns after the launch instead of when the node is ready.</summary>
    public async Task ChangeNodeAsync(string name, string verb, bool waits)
    {
        var home = new ClusterHome(folder);
        if (verb is "start")
        {
            await StartAsync(home, () => home.Node(name).Name, waits);
            return;
        }

        Task ending;
        using (await home.LockAsync(shutdown))
        {
            var node = home.Node(name);
            Func<Task> signal = (verb, node.State) switch
            {
                ("kill", not NodeState.Ended) => () => node.KillAsync(shutdown),
                ("stop", NodeState.Running) => () => node.StopAsync(ClusterControl.LeaveTimeout, shutdown),
                ("pause", NodeState.Running) => () => node.PauseAsync(shutdown),
                ("resume", NodeState.Paused) => () => PausedProcess.ResumeAsync(home, node, shutdown),
                _ => throw Impossible(verb, node),
            };
            FaultLog.Append(home, verb, name);
            ending = signal();
        }

        await ending;
    }

    public Task AddNodeAsync(bool waits)
    {
        var home = new ClusterHome(folder);
        return StartAsync(home, UnusedName, waits);

        string UnusedName()
        {
            var number = Enumerable.Range(1, NodeSpec.MaxNodes).Except(home.Nodes.Select(node => node.Spec.Number)).FirstOrDefault();
            return number > 0 ? $"n{number}" : throw new ClusterException($"A local cluster has at most {NodeSpec.MaxNodes} nodes.");
        }
    }

    /// <summary>Undoes every fault, and returns when all nodes are ready.</summary>
    public async Task RepairAsync()
    {
        var repair = new ClusterRepair(new ClusterHome(folder), count: null);
        await repair.ResumeAsync(shutdown);
        await repair.HealAsync(shutdown);
        var starter = await repair.LaunchAsync(shutdown);
        if (!await starter.WaitAsync(new Progress<string>(), shutdown))
            throw new ClusterException("Not all nodes are ready. If you caused another fault meanwhile, press Repair again.");
    }

    public async Task PartitionAsync(string[] side)
    {
        var home = new ClusterHome(folder);
        string[] others = [.. home.Alive.Except(side.Select(home.Node)).Select(node => node.Name)];
        if (others.Length == 0)
            throw new ClusterException($"Cannot cut off {Names.Of(side)}: no node is left on the other side.");
        using (await home.LockAsync(shutdown))
            FaultLog.Append(home, "partition", side);
        await new FaultSwitchLinks(() => home.Nodes).BreakAsync(new LinkFault.Partition(side, others), shutdown);
    }

    public async Task HealAsync()
    {
        var home = new ClusterHome(folder);
        using (await home.LockAsync(shutdown))
            FaultLog.Append(home, "heal");
        await new FaultSwitchLinks(() => home.Nodes).HealAsync(shutdown);
    }

    /// <summary>Returns after the first second of traffic, which continues in the background.</summary>
    public async Task StartTrafficAsync(string rateText, AppRequests requests)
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
                await new TrafficRun(home, new TrafficOptions(rate), requests).RunAsync(_ => started.TrySetResult(), shutdown);
            }
            catch (Exception e) when (started.Task.IsCompleted)
            {
                // The request has been answered. The page shows this run's verdict as unknown.
                await Console.Error.WriteLineAsync($"The traffic failed: {e}");
            }
        }
    }

    public Task StopTrafficAsync() => TrafficFiles.StopAsync(new ClusterHome(folder), shutdown);

    private static ClusterException Impossible(string verb, NodeProcess node) =>
        new($"Cannot {verb} {node.Name}, whose process is {node.State.ToString().ToLowerInvariant()}.");

    /// <summary>The node is chosen under the lock, so that two clicks cannot add the same one.</summary>
    private async Task StartAsync(ClusterHome home, Func<string> chooseNode, bool waits)
    {
        NodeStarter starter;
        using (await home.LockAsync(shutdown))
        {
            var name = chooseNode();
            starter = new NodeStarter(home, [name]);
            starter.Prepare();
            if (home.Node(name) is { State: not NodeState.Ended } alive)
                throw Impossible("start", alive);
            FaultLog.Append(home, "start", name);
            await starter.LaunchAsync(shutdown);
        }

        if (!waits)
            _ = SuperviseAsync(starter);
        else if (!await starter.WaitAsync(new Progress<string>(), shutdown))
            throw new ClusterException($"{Names.Of(starter.Started)} was started, but is not ready. Press Repair.");
    }

    private async Task SuperviseAsync(NodeStarter starter)
    {
        try
        {
            await starter.WaitAsync(new Progress<string>(), shutdown);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // The request has been answered. The page shows the node's state.
            await Console.Error.WriteLineAsync($"A start failed: {e.Message}");
        }
    }
}
