using System.Diagnostics;
using System.Net;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>Starts and stops clusters and their nodes, with timeouts.</summary>
/// <param name="home">The cluster.</param>
internal sealed class ClusterControl(ClusterHome home)
{
    /// <summary>How long a node may take to become ready. A cold start needs a few seconds.</summary>
    public static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);

    /// <summary>How long a node may take to leave: the sum of its shutdown phases is below this.</summary>
    public static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(40);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>Starts all nodes and waits until each sees all of them Up. Kills them if that fails.</summary>
    /// <exception cref="ClusterException">A node exited, the wait timed out, or too few of the folder's existing replicas were started for
    /// a majority.</exception>
    public async Task StartAllAsync(ClusterSpec spec, IProgress<string> progress, CancellationToken cancellation)
    {
        home.Save(spec);
        var isNew = home.Nodes.All(node => !Directory.Exists(node.DataFolder));
        try
        {
            foreach (var node in home.Nodes)
            {
                node.ForgetBuild();
                node.Start(spec, spec.Seeds());
            }

            await Task.WhenAll(
                StartCloudAsync(cancellation),
                WaitAsync(
                    home.Nodes,
                    async () =>
                    {
                        if (!isNew && spec.App is null)
                            await RefuseMinorityAsync(cancellation);
                        return await NotUpAsync(home.Nodes, cancellation);
                    },
                    progress,
                    cancellation));
        }
        catch
        {
            await KillAllAsync();
            throw;
        }
    }

    /// <summary>Starts the cluster's simulated cloud if it is stopped, and waits until it answers.</summary>
    /// <exception cref="ClusterException">The cloud does not answer.</exception>
    public Task StartCloudAsync(CancellationToken cancellation) =>
        home.Cloud is { State: NodeState.Ended } cloud ? cloud.StartAsync(cancellation) : Task.CompletedTask;

    /// <summary>Adds a node to the cluster's spec and assigns its ports, unless it is already listed.</summary>
    /// <exception cref="ClusterException">The node name is invalid.</exception>
    public void Place(string name)
    {
        if (home.Spec.Nodes.All(node => !string.Equals(node.Name, name, StringComparison.Ordinal)))
        {
            home.Save(home.Spec.With(name));
        }
    }

    /// <summary>Starts an existing or new node and waits until it is ready. Kills it if that fails.</summary>
    /// <param name="name">The node.</param>
    /// <param name="progress">Receives status messages.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="through">An optional wrapper command that execs the node.</param>
    /// <exception cref="ClusterException">The node is already running, exited, or was not ready in time.</exception>
    public async Task StartAsync(
        string name, IProgress<string> progress, CancellationToken cancellation, IReadOnlyList<string>? through = null)
    {
        Place(name);
        var node = home.Node(name);
        var others = home.Running.Where(other => other != node).Select(other => other.Spec).ToArray();
        node.Start(home.Spec, others.Length > 0 ? others : home.Spec.Seeds(), through);
        try
        {
            await WaitAsync([node], async () => await node.Client.IsReadyAsync(cancellation) ? [] : [name], progress, cancellation);
        }
        catch
        {
            await node.EndAsync(TimeSpan.Zero, CancellationToken.None);
            throw;
        }
    }

    /// <summary>Waits until all of the nodes are ready, and each sees all of them Up and suspects none.</summary>
    /// <exception cref="ClusterException">A node ended, or the wait timed out; the message names the node and its log.</exception>
    public static Task WaitUntilUpAsync(
        IReadOnlyList<NodeProcess> nodes, IProgress<string> progress, CancellationToken cancellation) =>
        WaitAsync(nodes, () => NotUpAsync(nodes, cancellation), progress, cancellation);

    /// <summary>Stops all nodes and then the cloud. A node that does not leave in time is killed.</summary>
    /// <returns>The names of those that had to be killed.</returns>
    public async Task<IReadOnlyList<string>> DownAsync(CancellationToken cancellation)
    {
        // The oldest member leaves last. It hands the shard coordinators to the next oldest, and would wait if that one were leaving too.
        var oldest = await OldestAsync(cancellation);
        var killed = new List<string>();
        foreach (var group in home.Alive.GroupBy(node => string.Equals(node.Name, oldest, StringComparison.Ordinal)).OrderBy(group => group.Key))
        {
            var nodes = group.ToArray();
            var left = await Task.WhenAll(nodes.Select(node => node.EndAsync(LeaveTimeout, cancellation)));
            killed.AddRange(nodes.Zip(left).Where(pair => !pair.Second).Select(pair => pair.First.Name));
        }

        await EndCloudAsync(LeaveTimeout, cancellation);
        return killed;
    }

    /// <summary>Kills the dashboard, every node that still runs, and the cloud.</summary>
    public async Task KillAllAsync()
    {
        await EndDashboardAsync(CancellationToken.None);
        await Task.WhenAll(home.Alive.Select(Task (node) => node.EndAsync(TimeSpan.Zero, CancellationToken.None))
            .Append(EndCloudAsync(TimeSpan.Zero, CancellationToken.None)));
    }

    /// <summary>Ends the dashboard, so that it starts no more nodes.</summary>
    public Task EndDashboardAsync(CancellationToken cancellation) =>
        home.Dashboard?.EndAsync(TimeSpan.FromSeconds(3), cancellation) ?? Task.CompletedTask;

    /// <summary>The name of the oldest member, as the first node that knows one sees it; null if none does.</summary>
    private async Task<string?> OldestAsync(CancellationToken cancellation)
    {
        foreach (var node in home.Running)
        {
            try
            {
                if ((await node.Client.MembersAsync(cancellation)).OldestName is { } oldest)
                    return oldest;
            }
            catch (HttpRequestException)
            {
                // Try the next node.
            }
        }

        return null;
    }

    private Task EndCloudAsync(TimeSpan timeout, CancellationToken cancellation) =>
        home.Cloud?.EndWithServersAsync(timeout, cancellation) ?? Task.CompletedTask;

    /// <summary>
    /// Fails early if the started nodes are not a majority of the folder's existing replicas, because none would ever become ready.
    /// </summary>
    private async Task RefuseMinorityAsync(CancellationToken cancellation)
    {
        var running = home.Running;
        var known = await Task.WhenAll(running.Select(ReplicasAsync));
        if (known.OfType<ReplicasView>().MaxBy(view => view.Epoch) is not { Joint: false, Replicas: { Count: > 0 } replicas })
            return;
        var here = replicas.Where(replica => running.Any(node => string.Equals(node.Name, replica, StringComparison.Ordinal))).ToList();
        if (here.Count > replicas.Count / 2)
            return;
        var last = replicas.Max(NodeSpec.NumberOf);
        throw new ClusterException(
            $"{home.Folder} holds a cluster of {replicas.Count} replicas, {Names.Of(replicas)}, and more than half of them must run; "
            + $"{Names.Of(here)} would. Start them all: cluster.sh up {last}. To delete the data and start a new cluster, add --fresh.");

        async Task<ReplicasView?> ReplicasAsync(NodeProcess node)
        {
            try
            {
                return await node.Client.ReplicasAsync(cancellation);
            }
            catch (HttpRequestException)
            {
                // The node is still starting.
                return null;
            }
        }
    }

    /// <summary>Those of the nodes that are not ready, or do not see all the members among them Up.</summary>
    public static async Task<IReadOnlyList<string>> NotUpAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        var members = nodes.Where(node => node.IsMember).ToList();
        var up = await Task.WhenAll(nodes.Select(
            node => members.Contains(node) ? SeesAllUpAsync(node, members, cancellation) : node.Client.IsReadyAsync(cancellation)));
        return [.. nodes.Zip(up).Where(pair => !pair.Second).Select(pair => pair.First.Name)];
    }

    /// <summary>Names the nodes that are not up. Once a start takes unusually long, it adds the first node's own explanation.</summary>
    public static async Task<string> DescribeWaitAsync(IReadOnlyList<NodeProcess> waiting, TimeSpan waited, CancellationToken cancellation)
    {
        var text = $"waiting for {Names.Of(waiting.Select(node => node.Name))}";
        return waited > TimeSpan.FromSeconds(20) && await waiting[0].Client.ReasonsAsync(cancellation) is [_, ..] reasons
            ? $"{text}. {waiting[0].Name} says: {string.Join("; ", reasons)}"
            : text;
    }

    /// <exception cref="ClusterException">A node of an application reports that waiting will not make it ready.</exception>
    public static async Task RequireNotStuckAsync(IEnumerable<NodeProcess> waiting, CancellationToken cancellation)
    {
        foreach (var node in waiting.Where(node => node.Spec.AppPort is not null))
        {
            if (await node.Client.StateAsync(cancellation) is AgentSettings.StuckState)
                throw new ClusterException($"{node.Name} cannot start. {string.Join(' ', await node.Client.ReasonsAsync(cancellation))}");
        }
    }

    private static async Task<bool> SeesAllUpAsync(
        NodeProcess node, IReadOnlyList<NodeProcess> all, CancellationToken cancellation)
    {
        // Accept a node that awaits a restore, because it cannot become ready until the operator acts.
        if (!await node.Client.IsReadyAsync(cancellation)
            && !(await node.Client.ReasonsAsync(cancellation)).Any(reason => reason.Contains("(await-restore)", StringComparison.Ordinal)))
        {
            return false;
        }

        try
        {
            var view = await node.Client.MembersAsync(cancellation);
            return all.All(other => view.Member(other.Name) is { IsUp: true } && !view.Suspects(other.Name));
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.Unauthorized)
        {
            throw LabCredentials.Rejection(node.Spec.Http);
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task WaitAsync(
        IReadOnlyList<NodeProcess> nodes,
        Func<Task<IReadOnlyList<string>>> missing,
        IProgress<string> progress,
        CancellationToken cancellation)
    {
        IReadOnlyList<string> waitingFor = [];
        var waited = Stopwatch.StartNew();
        var up = await Polling.UntilAsync(
            async _ =>
            {
                if (nodes.FirstOrDefault(node => node.State == NodeState.Ended) is { } ended)
                {
                    throw new ClusterException(Describe(ended, $"ended{(ended.ExitCode is { } code ? $" with exit code {code}" : "")}"));
                }

                waitingFor = await missing();
                var late = nodes.Where(node => waitingFor.Contains(node.Name, StringComparer.Ordinal)).ToList();
                await RequireNotStuckAsync(late, cancellation);
                progress.Report($"{nodes.Count - waitingFor.Count} of {nodes.Count} up"
                    + (late.Count > 0 ? $"; {await DescribeWaitAsync(late, waited.Elapsed, cancellation)}" : ""));
                return waitingFor.Count == 0;
            },
            StartTimeout,
            Interval,
            cancellation);

        if (!up)
        {
            var first = nodes.First(node => string.Equals(node.Name, waitingFor[0], StringComparison.Ordinal));
            var error = Describe(first, $"is not up after {StartTimeout.TotalSeconds:0} s");
            if (first.Spec.AppPort is not null)
                error += $"{Environment.NewLine}{await DescribeObstacleAsync(first, cancellation)}";
            throw new ClusterException(error);
        }
    }

    private static async Task<string> DescribeObstacleAsync(NodeProcess node, CancellationToken cancellation)
    {
        if (await node.Client.IsReadyAsync(cancellation))
            return $"{node.Name} is Up, but its cluster lacks other nodes. If they joined by their own seeds, give all the same list.";
        var reasons = await node.Client.ReasonsAsync(cancellation);
        return reasons.Count > 0 ? $"{node.Name} says: {string.Join(' ', reasons)}" : $"{node.Name} does not answer.";
    }

    /// <summary>An error about a node, with the end of its log.</summary>
    public static string Describe(NodeProcess node, string what)
    {
        var lines = node.Spec.AppPort is null ? node.LogTail(5) : AppLog.Explain(node.LogTail(2000), node.ExitCode);
        return $"{node.Name} {what}. Its log is {node.ConsoleLog} and ends with:{Environment.NewLine}"
            + string.Join(Environment.NewLine, lines.Select(line => "  " + line));
    }
}
