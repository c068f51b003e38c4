using System.Net;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>The steps that bring an existing cluster back, in order. The Repair button takes all three. <c>up</c> does not heal.</summary>
/// <param name="home">The cluster.</param>
/// <param name="count">Selects the nodes n1 to nN. Null selects all.</param>
internal sealed class ClusterRepair(ClusterHome home, int? count)
{
    private static readonly TimeSpan HealTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private IEnumerable<string> Nodes =>
        count is { } last ? Enumerable.Range(1, last).Select(number => $"n{number}") : home.Nodes.Select(node => node.Name);

    /// <summary>Resumes the paused processes, and returns their names.</summary>
    public async Task<IReadOnlyList<string>> ResumeAsync(CancellationToken cancellation)
    {
        List<string> resumed = [];
        using (await home.LockAsync(cancellation))
        {
            var selected = home.Processes.Where(each => each is not NodeProcess || Nodes.Contains(each.Name, StringComparer.Ordinal));
            foreach (var process in selected.Where(process => process.State == NodeState.Paused))
            {
                FaultLog.Append(home, "resume", process.Name);
                await PausedProcess.ResumeAsync(home, process, cancellation);
                resumed.Add(process.Name);
            }
        }

        // Let the resumed nodes catch up before others start. One that was removed during its pause admits joiners until it notices.
        if (resumed.Count > 0)
            await ClusterHealth.SettledAsync(home, cancellation);
        return resumed;
    }

    /// <summary>Removes the injected faults of links, clocks and the cloud.</summary>
    /// <exception cref="ClusterException">A running process did not confirm that.</exception>
    public async Task HealAsync(CancellationToken cancellation)
    {
        // No heal is logged, because there may be nothing to heal. A node that had a fault records its removal.
        using (await home.LockAsync(cancellation))
            await SideProcesses.StartCloudAsync(home, cancellation);

        if (await Polling.UntilNoProblemAsync(() => TryHealAsync(cancellation), HealTimeout, Interval, cancellation) is { } problem)
            throw new ClusterException($"Not all faults were healed: {problem} To restart everything, run: cluster.sh down; cluster.sh up");
    }

    /// <summary>Launches every process that has ended. The returned starter waits for the nodes.</summary>
    public async Task<NodeStarter> LaunchAsync(CancellationToken cancellation)
    {
        using var change = await home.LockAsync(cancellation);
        var starter = new NodeStarter(home, Nodes) { IncludesReplicas = count is null };
        starter.Prepare();
        await SideProcesses.StartCloudAsync(home, cancellation);
        string[] ended = [.. Nodes.Where(name => home.Node(name).State == NodeState.Ended)];
        if (ended.Length > 0)
            FaultLog.Append(home, "start", ended);
        await starter.LaunchAsync(cancellation);
        return starter;
    }

    private async Task<string?> TryHealAsync(CancellationToken cancellation)
    {
        try
        {
            await Task.WhenAll(home.Running.Select(node => HealNodeAsync(node, cancellation)));
            if (home.Cloud is { } cloud)
            {
                await cloud.Client.ClearFaultsAsync(cancellation);
                await cloud.Client.FinishBuildsAsync(cancellation);
            }

            return null;
        }
        catch (HttpRequestException e)
        {
            // A node may be starting, or restarting after a partition.
            return e.Message;
        }
    }

    private static async Task HealNodeAsync(NodeProcess node, CancellationToken cancellation)
    {
        try
        {
            var faults = new NodeSwitch(node);
            await faults.HealAsync(cancellation);
            await faults.SkewAsync(node.Spec.ClockSkew ?? "0s", cancellation);
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.Forbidden)
        {
            // Fault injection is off, so the node has no faults.
        }
    }
}
