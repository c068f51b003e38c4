namespace ActorDist.Harness.Nemeses.Nodes;

/// <summary>Kills a node with SIGKILL and restarts it on healing.</summary>
internal sealed class KilledNode(string name) : Fault(name, $"{name} killed by SIGKILL")
{
    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.Node(On).KillAsync(cancellation);
        return $"the process of {On} has ended";
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.StartAsync(On, cancellation);
        return null;
    }
}
