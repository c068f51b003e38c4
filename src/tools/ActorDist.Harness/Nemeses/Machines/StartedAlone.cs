using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Machines;

/// <summary>
/// Restarts an isolated node with its configured seed nodes, which include itself. It must not form a lasting second cluster, or vote after
/// losing its data.
/// </summary>
/// <param name="name">The node.</param>
/// <param name="others">All others.</param>
/// <param name="isWiped">Whether it has lost its disk.</param>
internal sealed class StartedAlone(string name, IReadOnlyList<string> others, bool isWiped)
    : Fault($"{name} alone", $"{name} isolated, killed by SIGKILL and restarted{(isWiped ? " on an empty disk" : "")}")
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.Links.BreakAsync(new LinkFault.Partition([name], others), cancellation);
        var node = cluster.Node(name);
        var before = node.Identity?.Pid;
        await node.KillAsync(cancellation);
        if (isWiped)
            node.WipeDisk();
        cluster.LaunchAsConfigured(name);
        return $"{name} restarted as process {node.Identity?.Pid}, replacing process {before}";
    }

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.Links.LookAsync(cancellation);
        return null;
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var lost = await cluster.Links.HealAsync(cancellation);
        var node = cluster.Node(name);
        if (node.State == NodeState.Ended)
            await cluster.StartAsync(name, cancellation);
        if (isWiped)
            await cluster.TakeInAsync(name, cancellation);
        else if (!await Polling.UntilAsync(node.Client.IsReadyAsync, ClusterControl.StartTimeout, Interval, cancellation))
            throw new ClusterException(
                $"{name} has not rejoined {ClusterControl.StartTimeout.TotalSeconds:0} s after the heal. See {node.ConsoleLog}");
        return lost;
    }
}
