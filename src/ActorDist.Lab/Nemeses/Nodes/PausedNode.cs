using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses.Nodes;

/// <summary>A node that SIGSTOP holds where it is, with its connections open.</summary>
/// <param name="name">The node.</param>
internal sealed class PausedNode(string name) : Fault(name, $"{name} paused by SIGSTOP")
{
    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.Node(On).PauseAsync(cancellation);
        return $"the process of {On} is paused";
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        if (cluster.Node(On) is { State: NodeState.Paused } node)
            await node.ResumeAsync(cancellation);
        return null;
    }
}
