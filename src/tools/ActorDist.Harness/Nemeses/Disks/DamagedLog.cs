using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// Kills a node and corrupts one byte of acknowledged data. The node must refuse to start and name the damaged file. It then returns on an
/// empty disk as a new replica.
/// </summary>
internal sealed class DamagedLog(string name) : Fault(name, $"{name} killed by SIGKILL, and a byte of its log changed")
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        await node.KillAsync(cancellation);
        var file = Damage(node);
        cluster.Launch(On);
        var isDecided = await Polling.UntilAsync(
            async token => node.State == NodeState.Ended || await node.Client.IsReadyAsync(token), ClusterControl.StartTimeout, Interval, cancellation);
        var said = node.LogTail(1).FirstOrDefault() ?? "";
        return !isDecided ? throw new ClusterException($"{On} neither became ready nor exited. See {node.ConsoleLog}")
            : node.State != NodeState.Ended
                ? throw new UnsafeNodeException($"{On} started although {file}, which held acknowledged writes, is damaged")
            : !said.Contains(file, StringComparison.Ordinal)
                ? throw new UnsafeNodeException($"{On} exited without reporting that {file} is damaged: {said}")
            : said;
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        if (node.State != NodeState.Ended)
            await node.KillAsync(cancellation);
        node.WipeDisk();
        await cluster.StartAsync(On, cancellation);
        await cluster.TakeInAsync(On, cancellation);
        return null;
    }

    /// <returns>The name of the file.</returns>
    private static string Damage(NodeProcess node)
    {
        if (StorageJournal.Of(node) is { } journal)
        {
            journal.Damage();
            return journal.Name;
        }

        var log = StorageLog.Of(node);
        log.Damage();
        return log.Name;
    }
}
