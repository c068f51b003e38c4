using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Processes;

/// <summary>Starts nodes of an existing cluster. A node that cannot become ready keeps running, because the next one may need it for a majority.</summary>
internal sealed class NodeStarter(ClusterHome home, IProgress<string> progress)
{
    /// <summary>
    /// The start attempts per node. Several may be needed, because a node that was downed may shut down only after the others have started.
    /// </summary>
    private const int MaxStarts = 3;

    /// <summary>How long to wait while a partition or an unreachable member keeps Akka from admitting nodes. Downing may end that.</summary>
    private static readonly TimeSpan BlockedTimeout = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long a node must look stranded before that counts. One that has just joined looks the same until gossip has spread.
    /// </summary>
    private static readonly TimeSpan StrandedTimeout = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, int> _starts = new(StringComparer.Ordinal);
    private Dictionary<string, long> _strandedSince = new(StringComparer.Ordinal);

    /// <summary>The nodes that were started.</summary>
    public IReadOnlyCollection<string> Started => _starts.Keys;

    /// <summary>Starts those of the nodes that have ended or are stranded, and waits until all of them are ready.</summary>
    /// <param name="names">The nodes.</param>
    /// <param name="withReplicas">Also starts the replicas that an earlier, smaller <c>up</c> left out.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>False if they wait for other nodes, or for a partition to heal.</returns>
    /// <exception cref="ClusterException">A node cannot start, or is not ready for no visible reason.</exception>
    public async Task<bool> StartAsync(IEnumerable<string> names, bool withReplicas, CancellationToken cancellation)
    {
        var wanted = new SortedSet<string>(names, StringComparer.Ordinal);
        var (waited, blocked, waiting) = (Stopwatch.StartNew(), new Stopwatch(), (IReadOnlyList<string>)[]);
        var isOver = await Polling.UntilAsync(
            async _ =>
            {
                foreach (var name in wanted)
                    StartIfEnded(name);
                var health = await ClusterHealth.ReadAsync(home, cancellation);
                await EndStrandedAsync(health.Stranded().Where(wanted.Contains), cancellation);
                var seen = health.Views.SelectMany(view => view.Nodes).ToList();
                var replicas = seen.Where(node => node.IsReplica).Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
                if (withReplicas && replicas.Count(name => Directory.Exists(Path.Combine(home.Folder, name)) && wanted.Add(name)) > 0)
                    return false;

                waiting = await ClusterControl.NotUpAsync([.. wanted.Select(home.Node)], cancellation);
                progress.Report(waiting.Count == 0 ? "ready"
                    : await ClusterControl.DescribeWaitAsync([.. waiting.Select(home.Node)], waited.Elapsed, cancellation));
                var expected = home.Running.Select(node => node.Name).Concat(wanted).ToHashSet(StringComparer.Ordinal);
                if (health.HasCutLinks || seen.Exists(node => node.State is "unreachable" && !expected.Contains(node.Name)))
                    blocked.Start();
                else
                    blocked.Reset();
                var lacksMajority = health.Views.All(view => view.Nodes.Where(node => node.IsReplica).ToList() is [_, ..] set
                    && set.Count(node => expected.Contains(node.Name)) * 2 <= set.Count);
                return waiting.Count == 0
                    || (wanted.IsSubsetOf(health.Views.Select(view => view.Node).Except(health.Stranded(), StringComparer.Ordinal))
                        && (lacksMajority || blocked.Elapsed > BlockedTimeout));
            },
            2 * ClusterControl.StartTimeout,
            TimeSpan.FromMilliseconds(250),
            cancellation);
        return isOver ? waiting.Count == 0 : throw new ClusterException(
            $"Still not ready: {Names.Of(waiting)}. To restart all nodes with their data, run: cluster.sh down; cluster.sh up"
            + $"{Environment.NewLine}{await ClusterHealth.ReadAsync(home, cancellation)}");
    }

    private async Task EndStrandedAsync(IEnumerable<string> stranded, CancellationToken cancellation)
    {
        _strandedSince = stranded.ToDictionary(name => name, name => _strandedSince.GetValueOrDefault(name, Stopwatch.GetTimestamp()), StringComparer.Ordinal);
        foreach (var (name, _) in _strandedSince.Where(each => Stopwatch.GetElapsedTime(each.Value) > StrandedTimeout).ToList())
        {
            progress.Report($"restarting {name}, which the majority does not know as a member");
            _strandedSince.Remove(name);
            await home.Node(name).EndAsync(TimeSpan.Zero, cancellation);
        }
    }

    private void StartIfEnded(string name)
    {
        new ClusterControl(home).Place(name);
        if (home.Node(name) is not { State: NodeState.Ended } node)
            return;

        // Exit codes 1 and 2 mean a bad disk or setting, which another start does not fix.
        var starts = _starts.GetValueOrDefault(name);
        if (starts == MaxStarts || (starts > 0 && node.ExitCode is 1 or 2))
            throw new ClusterException(ClusterControl.Describe(node, $"ended with exit code {node.ExitCode}"));
        _starts[name] = starts + 1;
        node.Start(home.Spec, home.Running is [_, ..] running ? running.Select(other => other.Spec) : home.Spec.Seeds());
    }
}
