using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Nodes;

/// <summary>Kills a node and restarts it immediately, while its previous incarnation is still a member.</summary>
internal sealed class RestartedNode(string name) : Fault(name, $"{name} killed by SIGKILL and restarted at once")
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        var before = node.Identity?.Pid;
        await node.KillAsync(cancellation);
        cluster.Launch(On);
        return $"{On} restarted as process {node.Identity?.Pid}, replacing process {before}";
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        if (node.State == NodeState.Ended)
            await cluster.StartAsync(On, cancellation);
        else if (!await Polling.UntilAsync(node.Client.IsReadyAsync, ClusterControl.StartTimeout, Interval, cancellation))
            throw new ClusterException(
                $"{On} has not rejoined {ClusterControl.StartTimeout.TotalSeconds:0} s after its restart. See {node.ConsoleLog}");
        return null;
    }
}
