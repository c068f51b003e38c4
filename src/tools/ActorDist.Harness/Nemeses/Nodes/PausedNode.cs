using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Nodes;

/// <summary>Pauses a node with SIGSTOP, leaving its connections open.</summary>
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
