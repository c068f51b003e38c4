using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>
/// Starts nodes of an existing cluster. It waits without the cluster's lock, so other commands work meanwhile. A node that cannot become
/// ready keeps running, because the next one may need it for a majority.
/// </summary>
internal sealed class NodeStarter(ClusterHome home, IEnumerable<string> names)
{
    /// <summary>
    /// The start attempts per node. Several may be needed, because an application that was downed may exit only after the others started.
    /// </summary>
    private const int MaxStarts = 3;

    /// <summary>How long to wait while a partition or an unreachable member keeps Akka from admitting nodes. Downing may end that.</summary>
    private static readonly TimeSpan BlockedTimeout = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly SortedSet<string> _wanted = new(names, StringComparer.Ordinal);
    private readonly HashSet<string> _interrupted = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _starts = new(StringComparer.Ordinal);
    private readonly Stopwatch _blocked = new();
    private HashSet<DateTimeOffset> _earlierFaults = [];
    private string? _earlierShutdown;

    /// <summary>Whether to also start the replicas that an earlier, smaller <c>up</c> left out.</summary>
    public bool IncludesReplicas { get; init; }

    /// <summary>The nodes that were started.</summary>
    public IReadOnlyCollection<string> Started => _starts.Keys;

    /// <summary>Adds the new nodes to the cluster's spec. The caller must hold the lock.</summary>
    /// <exception cref="ClusterException">A name or the skew is invalid, or a port or folder is taken. Nothing was changed.</exception>
    public void Prepare(string? clockSkew = null)
    {
        var spec = home.Spec;
        foreach (var name in _wanted.Except(home.Nodes.Select(node => node.Name), StringComparer.Ordinal))
            spec = spec.With(name);
        if (clockSkew is not null)
            spec = _wanted.Aggregate(spec, (skewed, name) => skewed.WithClockSkew(name, clockSkew));

        var ended = _wanted.Except(home.Alive.Select(node => node.Name), StringComparer.Ordinal);
        foreach (var node in spec.Nodes.IntersectBy(ended, node => node.Name, StringComparer.Ordinal))
            FreePorts.Require(node.Name, node.Ports);
        HomeContents.RequireNoForeignData(home, spec);
        home.Save(spec);
    }

    /// <summary>Launches the nodes that have ended. The caller must hold the lock.</summary>
    public async Task LaunchAsync(CancellationToken cancellation)
    {
        _earlierFaults = [.. FaultLog.Read(home).Select(fault => fault.At)];
        _earlierShutdown = HomeContents.LastShutdown(home);
        foreach (var name in _wanted)
            StartIfEnded(name);

        // The dashboard's process ends the nodes if their folder is deleted.
        await SideProcesses.StartDashboardAsync(home, cancellation);
    }

    /// <summary>Waits until all the nodes are ready, and restarts those that end.</summary>
    /// <returns>False if they wait for other nodes or for a partition to heal, or if the user has killed, stopped or paused one.</returns>
    /// <exception cref="ClusterException">A node cannot start, or is not ready for no visible reason.</exception>
    public async Task<bool> WaitAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            await RestartEndedAsync(cancellation);
            var health = await ClusterHealth.ReadAsync(home, cancellation);
            if (IncludesReplicas && AddMissingReplicas(health))
                continue;

            var waiting = await ClusterControl.NotUpAsync([.. _wanted.Select(home.Node)], cancellation);
            if (waiting.Count == 0)
                return _interrupted.Count == 0;

            await ClusterControl.RequireNotStuckAsync(waiting.Select(home.Node), cancellation);
            progress.Report(await ClusterControl.DescribeWaitAsync([.. waiting.Select(home.Node)], waited.Elapsed, cancellation));
            if (NeedsTheUser(health))
                return false;
            if (waited.Elapsed > 2 * ClusterControl.StartTimeout)
            {
                throw new ClusterException(
                    $"Still not ready: {Names.Of(waiting)}. To restart all nodes with their data, run: cluster.sh down; cluster.sh up"
                    + $"{Environment.NewLine}{health}");
            }

            await Task.Delay(Interval, cancellation);
        }
    }

    private async Task RestartEndedAsync(CancellationToken cancellation)
    {
        YieldToOtherCommands();
        if (_wanted.IsSubsetOf(home.Alive.Select(node => node.Name)))
            return;

        using var change = await home.LockAsync(cancellation);
        YieldToOtherCommands();
        foreach (var name in _wanted.Except(home.Alive.Select(node => node.Name), StringComparer.Ordinal))
        {
            StartIfEnded(name);
            FaultLog.Append(home, "start", name);
        }
    }

    /// <summary>The later command wins: a node that the user kills during its start stays dead.</summary>
    private void YieldToOtherCommands()
    {
        var wasShutDown = !string.Equals(HomeContents.LastShutdown(home), _earlierShutdown, StringComparison.Ordinal);
        if (wasShutDown || !File.Exists(home.SpecFile))
            throw new ClusterException($"The cluster was stopped during the start of {Names.Of(_wanted)}.");

        home.Reload();
        var newFaults = FaultLog.Read(home).Where(fault => !_earlierFaults.Contains(fault.At));
        var broken = newFaults.Where(fault => fault.Action is "kill" or "stop" or "pause").SelectMany(fault => fault.Nodes);
        _interrupted.UnionWith(broken.Where(_wanted.Contains));
        _wanted.ExceptWith(_interrupted);
    }

    private bool AddMissingReplicas(ClusterHealth health)
    {
        var before = _wanted.Count;
        var replicas = health.Views.SelectMany(view => view.Nodes).Where(node => node.IsReplica).Select(node => node.Name);
        _wanted.UnionWith(replicas.Where(name => !_interrupted.Contains(name) && Directory.Exists(Path.Combine(home.Folder, name))));
        return _wanted.Count > before;
    }

    /// <summary>Whether the nodes run, but cannot become ready until the user starts others, heals the links or ends a split.</summary>
    private bool NeedsTheUser(ClusterHealth health)
    {
        var expected = home.Running.Select(node => node.Name).Concat(_wanted).ToHashSet(StringComparer.Ordinal);
        var seen = health.Views.SelectMany(view => view.Nodes);
        var awaitsDowning = seen.Any(node => node.State is "unreachable" && !expected.Contains(node.Name));
        if (health.HasCutLinks || awaitsDowning)
            _blocked.Start();
        else
            _blocked.Reset();

        if (!_wanted.IsSubsetOf(health.Views.Select(view => view.Node)))
            return false;
        return health.Views.All(LacksMajority) || health.SeparateClusters().Count > 1 || _blocked.Elapsed > BlockedTimeout;

        bool LacksMajority(HealthView view)
        {
            var replicas = view.Nodes.Where(node => node.IsReplica).ToList();
            return replicas.Count > 0 && replicas.Count(node => expected.Contains(node.Name)) * 2 <= replicas.Count;
        }
    }

    private void StartIfEnded(string name)
    {
        new ClusterControl(home).Place(name);
        if (home.Node(name) is not { State: NodeState.Ended } node)
            return;

        // Exit codes 1 and 2 mean a bad disk or setting, and 134 an unhandled exception. Another start does not fix those.
        var starts = _starts.GetValueOrDefault(name);
        var isFinal = node.ExitCode is 1 or 2 || (node.ExitCode is 134 && home.Spec.App is not null);
        if (starts == MaxStarts || (starts > 0 && isFinal))
            throw new ClusterException(ClusterControl.Describe(node, $"ended with exit code {node.ExitCode}"));
        _starts[name] = starts + 1;
        node.Start(home.Spec, SeedsOf(node));
    }

    private IEnumerable<NodeSpec> SeedsOf(NodeProcess node)
    {
        if (home.Spec.App is null)
            return home.Running is [_, ..] running ? running.Select(other => other.Spec) : home.Spec.Seeds();

        // Nothing keeps an application from forming a second cluster, so a node forms one only if no other process exists.
        return home.Alive is [_, ..] alive ? alive.Select(other => other.Spec) : [node.Spec];
    }
}
