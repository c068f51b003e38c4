using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Testbed.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Testbed;

/// <summary>
/// A cluster of your application's nodes, which a test can partition, kill and restart. The application's set-up needs <c>.AddFaults()</c>
/// next to <c>.WithRemoting</c>.
/// </summary>
public sealed partial class TestedCluster : IAsyncDisposable
{
    private static readonly AsyncLocal<TestedCluster?> InUse = new();

    private readonly Lock _lock = new();
    private readonly Dictionary<Link, LinkRule> _rules = [];
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-testbed-").FullName;
    private readonly Func<TestedCluster, string, string, TestedNode> _create;
    private IReadOnlyList<TestedNode> _nodes = [];
    private TestLine? _line;
    private bool _hasStarted;
    private bool _isDisposed;

    private TestedCluster(Func<TestedCluster, string, string, TestedNode> create) => _create = create;

    /// <summary>If true, disposing the cluster does not delete each node's <see cref="TestedNode.Folder"/>.</summary>
    public bool KeepFiles { get; set; }

    /// <summary>The nodes: n1, n2 and so on.</summary>
    public IReadOnlyList<TestedNode> Nodes => _nodes;

    /// <summary>The nodes' names.</summary>
    public IReadOnlyList<string> Names => [.. _nodes.Select(node => node.Name)];

    /// <summary>The first node, which is convenient as a seed.</summary>
    public TestedNode First => _nodes[0];

    /// <summary>The number of frames dropped on all links. A partition that dropped none has tested nothing.</summary>
    public long Lost => _nodes.Sum(node => node.Lost);

    /// <summary>
    /// The cluster that the calling test last started or broke, for recordings that name none. The methods that set it are not async,
    /// because an async method's changes to an AsyncLocal do not reach its caller.
    /// </summary>
    internal static TestedCluster? Current => InUse.Value;

    /// <summary>Null outside a simulation.</summary>
    internal static ISimulator? Simulator { get; set; }

    internal bool IsDisposed => _isDisposed;

    internal FaultLog Faults { get; } = new();

    /// <summary>A node by its name.</summary>
    public TestedNode this[string name] => _nodes.FirstOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))
        ?? throw new ArgumentException($"There is no node '{name}'. Known nodes: {string.Join(", ", Names)}.", nameof(name));

    /// <summary>Starts nodes one by one in this process, each with its own actor system and services.</summary>
    /// <param name="count">The number of nodes.</param>
    /// <param name="configure">The application's set-up, such as <c>services.AddAkka(...)</c> with the node's port.</param>
    /// <param name="cancellation">Cancels the start.</param>
    public static Task<TestedCluster> StartAsync(int count, Action<IServiceCollection, HostedNode> configure, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(configure);
        var names = new TestedNames();
        return StartCustomAsync(count, Create, cancellation);

        HostedNode Create(TestedCluster cluster, string name, string folder) =>
            Simulator?.CreateNode(cluster, name, folder, configure) ?? new HostedNode(cluster, name, folder, names, configure);
    }

    /// <summary>Starts each node as a separate process.</summary>
    /// <param name="count">The count.</param>
    /// <param name="program">The application: an executable, or its assembly (<c>typeof(Program).Assembly.Location</c>).</param>
    /// <param name="arguments">Its arguments for each node: it must listen at the node's port.</param>
    /// <param name="cancellation">Ends the start.</param>
    public static Task<TestedCluster> StartProcessesAsync(
        int count, string program, Func<ProcessNode, IEnumerable<string>> arguments, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(program);
        ArgumentNullException.ThrowIfNull(arguments);
        return StartProcessesAsync(count, new ProcessOptions(program) { Arguments = arguments }, cancellation);
    }

    /// <summary>Starts nodes as processes, each with its own arguments, environment and copy of the settings files.</summary>
    /// <exception cref="InvalidOperationException">A node exited or did not start in time. The message has the end of its log.</exception>
    public static Task<TestedCluster> StartProcessesAsync(int count, ProcessOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        return StartCustomAsync(count, Create, cancellation);

        ProcessNode Create(TestedCluster cluster, string name, string folder) => new(
            cluster, name, folder, cluster._line ??= new TestLine(cluster), options,
            logs: Path.GetFullPath(Path.Combine(options.LogFolder, Path.GetFileName(cluster._home))));
    }

    /// <summary>
    /// Starts a recording that holds only if the test was complete: every requested fault took effect, no node that shut itself down is
    /// still down after healing, and every key was read after the last fault.
    /// </summary>
    /// <param name="certainlyNotDone">The errors that prove an operation had no effect. By default none do.</param>
    public Recording<TInput, TOutput> Record<TInput, TOutput>(Predicate<Exception>? certainlyNotDone = null) =>
        new(certainlyNotDone) { Cluster = this };

    /// <summary>Adds a link fault. Faults on other links remain.</summary>
    /// <exception cref="ActorDist.Faults.FaultRefusedException">The fault is invalid for these nodes.</exception>
    public Task BreakAsync(FaultShape shape)
    {
        ArgumentNullException.ThrowIfNull(shape);
        var links = shape.On(Names);
        Simulator?.LinksBroke(links);
        var broken = links.Select(each => each.Link).ToHashSet();
        Use(this).Faults.AddLinks(
            $"{shape.GetType().Name.ToLowerInvariant()} {string.Join(", ", broken)}",
            () => _nodes.SelectMany(node => node.Seen).Where(seen => broken.Contains(new Link(seen.From, seen.To))).Sum(seen => seen.Dropped + seen.Delayed));
        lock (_lock)
        {
            foreach (var (link, rule) in links)
                _rules[link] = rule;
        }

        return ApplyAsync();
    }

    /// <summary>Partitions the given nodes from the others.</summary>
    public Task PartitionAsync(params string[] side) => BreakAsync(new FaultShape.Partition(side, [.. Names.Except(side, StringComparer.Ordinal)]));

    /// <summary>Partitions one node from all others.</summary>
    public Task IsolateAsync(string node) => BreakAsync(new FaultShape.Isolate([node]));

    /// <summary>Drops messages from one node to another, but not in the other direction.</summary>
    public Task CutOneWayAsync(string from, string to) => BreakAsync(new FaultShape.Cut(from, to, OneWay: true));

    /// <summary>Removes all link faults.</summary>
    public async Task HealAsync()
    {
        if (Faults.HasBrokenLinks)
            Simulator?.LinksHealed();
        lock (_lock)
            _rules.Clear();
        await ApplyAsync();
        Faults.Healed();
    }

    /// <summary>Heals every link, resumes paused nodes and restarts stopped ones. Call it before the final reads.</summary>
    public async Task RecoverAsync(CancellationToken cancellation = default)
    {
        await HealAsync();
        foreach (var node in _nodes.Where(node => node.IsThere))
            await node.ResumeAsync();
        await StartAllAsync(_nodes.Where(node => !node.IsThere), RestartAsync, cancellation);
    }

    /// <summary>Ends a node at once, like a crash. <see cref="HostedNode"/> describes the limits of a kill in process.</summary>
    public Task KillAsync(string node)
    {
        var target = this[node];
        var gracefully = target.ShutdownCode.Count == 0
            ? null
            : $"{node} ran the shutdown code of {string.Join(", ", target.ShutdownCode)}, which a crash would skip; use StartProcessesAsync";
        Use(this).Faults.Add($"kill {node}", target.IsThere ? gracefully : $"{node} was not running");
        target.WasKilled = true;
        target.WasRestartedBySupervisor = false;
        return target.KillAsync();
    }

    /// <summary>Restarts a node that was killed or shut itself down, with the same port and folder.</summary>
    public Task StartAsync(string node, CancellationToken cancellation = default)
    {
        var target = this[node];

        // A nemesis may make a node exit, and start it when its fault ends. The supervisor of random faults may then have done so already.
        var wasRestarted = target.WasRestartedBySupervisor;
        target.WasRestartedBySupervisor = false;
        if (!target.IsThere)
            return RestartAsync(target, cancellation);
        return wasRestarted ? target.Starting : throw new InvalidOperationException($"{node} is already running.");
    }

    /// <summary>Pauses a node's process with its connections open, like a long garbage collection.</summary>
    /// <exception cref="NotSupportedException">The node is not a separate process.</exception>
    public Task PauseAsync(string node)
    {
        var paused = this[node].PauseAsync();
        Use(this).Faults.Add($"pause {node}", this[node].IsThere ? null : $"{node} was not running");
        return paused;
    }

    /// <summary>Resumes a paused node.</summary>
    public Task ResumeAsync(string node) => this[node].ResumeAsync();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        try
        {
            if (_hasStarted && !_isDisposed)
                await PrintRemainingProblemsAsync();
        }
        finally
        {
            _isDisposed = true;
            foreach (var node in _nodes)
                await node.ResumeAsync();
            await Task.WhenAll(_nodes.Select(node => node.KillAsync()));
            _line?.Dispose();
            if (!KeepFiles && Directory.Exists(_home))
                Directory.Delete(_home, recursive: true);
        }
    }

    /// <summary>Starts nodes of any kind. The factory gets the cluster, a node's name and its folder.</summary>
    internal static Task<TestedCluster> StartCustomAsync(
        int count, Func<TestedCluster, string, string, TestedNode> create, CancellationToken cancellation) =>
        Use(new TestedCluster(create)).StartNodesAsync(count, cancellation);

    /// <summary>All links of a node with their rules.</summary>
    internal IReadOnlyList<LinkFault> LinksOf(string node)
    {
        lock (_lock)
        {
            return [.. Names.Where(other => !string.Equals(other, node, StringComparison.Ordinal)).SelectMany(other => (Link[])[new Link(node, other), new Link(other, node)])
                .Select(link => new LinkFault(link, _rules.GetValueOrDefault(link, LinkRule.Pass)))];
        }
    }

    /// <summary>Nodes that shut themselves down and were not restarted, although no link is broken.</summary>
    internal IEnumerable<TestedNode> Abandoned() => _nodes.Where(node => !_isDisposed && !node.IsThere && !node.WasKilled && !Faults.HasBrokenLinks);

    internal void OnStopped(TestedNode node)
    {
        if (!_isDisposed && !node.WasKilled && !node.IsThere)
            Faults.Recovered();
    }

    /// <summary>Polls the node processes, which report frame counts only in reply to a control message.</summary>
    internal void RefreshCounts()
    {
        if (_line is not null && Faults.HasBrokenLinks)
            Task.Run(ApplyAsync).GetAwaiter().GetResult();
    }

    /// <summary>Starts a node again, or joins the start that is under way.</summary>
    internal Task RestartAsync(TestedNode node, CancellationToken cancellation)
    {
        lock (node.StartLock)
        {
            if (node.Starting.IsCompleted)
                node.Starting = StartAgainAsync(node, cancellation);
            return node.Starting;
        }
    }

    private static TestedCluster Use(TestedCluster cluster) => InUse.Value = cluster;

    private async Task StartAgainAsync(TestedNode node, CancellationToken cancellation)
    {
        // Kill it first, to release the services of a node that shut itself down.
        await node.KillAsync();
        await node.StartAsync(cancellation);
        node.WasKilled = false;
        Faults.Recovered();
    }

    private async Task<TestedCluster> StartNodesAsync(int count, CancellationToken cancellation)
    {
        try
        {
            ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
            while (_nodes.Count < count)
                CreateNode();
            await StartAllAsync(_nodes, (node, token) => node.StartAsync(token), cancellation);
            _hasStarted = true;
            return this;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    private Task ApplyAsync() => Task.WhenAll(_nodes.Select(node => node.ApplyAsync(LinksOf(node.Name))));
}
