using ActorDist.Faults.Tested;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed;

public sealed partial class TestedCluster
{
    private static readonly TimeSpan UpTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(2);

    /// <summary>Starts one more node with the same set-up. Link faults that are already active do not apply to it.</summary>
    public async Task<TestedNode> AddNodeAsync(CancellationToken cancellation = default)
    {
        var node = CreateNode();
        await (node.Starting = node.StartAsync(cancellation));
        Faults.Recovered();
        return node;
    }

    /// <summary>
    /// Shuts a node down gracefully and waits until it has exited. A process gets SIGTERM, or Ctrl+Break on Windows, and a hosted node's
    /// host is stopped. With Akka.Hosting, the node leaves the cluster first.
    /// </summary>
    /// <exception cref="InvalidOperationException">The node is not running, or is paused.</exception>
    /// <exception cref="TimeoutException">The node did not exit within 60 s.</exception>
    public Task StopAsync(string node, CancellationToken cancellation = default)
    {
        var target = Use(this)[node];
        return target.IsThere ? StopNodeAsync() : throw new InvalidOperationException($"{node} is not running.");

        async Task StopNodeAsync()
        {
            // Set this first, so that the supervisor of random faults does not take the stop for an exit.
            target.IsStopping = true;
            try
            {
                await target.StopAsync(cancellation);
                await target.KillAsync();
                target.WasKilled = true;
            }
            finally
            {
                target.IsStopping = false;
            }

            Faults.Add($"stop {node}", whyIneffective: null);
        }
    }

    /// <summary>Waits up to two minutes until all nodes, except those that the test killed or stopped, see each other Up and reachable.</summary>
    /// <exception cref="InvalidOperationException">A node has shut itself down, or no running node uses Akka.Cluster.</exception>
    /// <exception cref="TimeoutException">The message lists the members that each node is waiting for.</exception>
    public Task WaitUntilUpAsync(CancellationToken cancellation = default) => WaitUntilUpAsync(UpTimeout, cancellation);

    /// <summary>Like <see cref="WaitUntilUpAsync(CancellationToken)"/>, with another timeout.</summary>
    public async Task WaitUntilUpAsync(TimeSpan timeout, CancellationToken cancellation = default)
    {
        string[] waiting = [];
        if (!await Polling.UntilAsync(async _ => (waiting = await NotUpAsync()).Length == 0, timeout, PollInterval, cancellation))
            throw new TimeoutException($"The cluster is not up after {timeout.TotalSeconds:0.#} s: {string.Join("; ", waiting)}.");
    }

    private async Task<string[]> NotUpAsync()
    {
        var members = new List<(TestedNode Node, MemberView? View)>();
        foreach (var node in _nodes.Where(node => !node.WasKilled))
        {
            if (!node.IsThere)
                throw new InvalidOperationException($"{node} has shut itself down. Restart it with StartAsync or RecoverAsync.");
            var view = await node.MembersAsync();
            if (view is not { Self: null })
                members.Add((node, view));
        }

        if (members.Count == 0)
            throw new InvalidOperationException("No running node uses Akka.Cluster, so none can become Up.");
        return
        [
            .. from each in members
               let missing = members.Where(other => !SeesUp(each.View, other.View)).ToArray()
               where missing.Length > 0
               select each.View is null
                   ? $"{each.Node} is paused or still starting"
                   : $"{each.Node} is waiting for {string.Join(", ", missing.Select(other => other.Node))}",
        ];
    }

    private static bool SeesUp(MemberView? observer, MemberView? other) =>
        observer is not null && observer.Up.Contains(other?.Self, StringComparer.Ordinal);

    /// <summary>
    /// Lists nodes that are Up in separate clusters, which none of them can notice. A join or a leave is not listed, because one of any
    /// two Up members then still sees the other.
    /// </summary>
    private static async Task<string[]> SplitsAsync(IEnumerable<TestedNode> nodes)
    {
        var members = new List<(TestedNode Node, MemberView? View)>();
        foreach (var node in nodes.Where(node => node.IsThere))
        {
            try
            {
                var view = await node.MembersAsync();
                if (SeesUp(view, view))
                    members.Add((node, view));
            }
            catch (TimeoutException)
            {
                return [$"{node}: The node is paused, or does not answer."];
            }
        }

        const string Remedy = "Check the network and the seed nodes. A first seed that restarts and reaches no other forms a new cluster.";
        return
        [
            .. from each in members
               let apart = members.Where(other => !SeesUp(each.View, other.View) && !SeesUp(other.View, each.View)).ToArray()
               where apart.Length > 0
               select $"{each.Node}: The cluster is split. This node is Up, but is separated from "
                   + $"{string.Join(", ", apart.Select(other => other.Node))}. {Remedy}",
        ];
    }

    /// <summary>
    /// Starts nodes in order, because a node's set-up may use an earlier node's address or database. A node that listens but does not
    /// finish starting may be waiting for its peers (min-nr-of-members), so it gets only a head start.
    /// </summary>
    private static async Task StartAllAsync(
        IEnumerable<TestedNode> nodes, Func<TestedNode, CancellationToken, Task> start, CancellationToken cancellation)
    {
        using var failed = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var starts = new List<Task>();
        foreach (var node in nodes.TakeWhile(_ => !failed.IsCancellationRequested))
        {
            var started = StartOneAsync(node);
            starts.Add(started);
            do
            {
                await Task.WhenAny(started, Task.Delay(HeadStart, CancellationToken.None));
            }
            while (!started.IsCompleted && node.Address is null);
        }

        await Task.WhenAll(starts);
        cancellation.ThrowIfCancellationRequested();

        async Task StartOneAsync(TestedNode node)
        {
            try
            {
                await start(node, failed.Token);
            }
            catch
            {
                await failed.CancelAsync();
                throw;
            }
        }
    }

    private TestedNode CreateNode()
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            var name = $"n{_nodes.Count + 1}";
            _nodes = [.. _nodes, _create(this, name, Path.Combine(_home, name))];
            return _nodes[^1];
        }
    }
}
