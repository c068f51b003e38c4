namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>Kills a node and wipes its disk. It returns as a new replica.</summary>
internal sealed class WipedDisk(string name) : Fault(name, $"{name} killed by SIGKILL, and its disk lost")
{
    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        await node.KillAsync(cancellation);
        node.WipeDisk();
        return $"the data directory of {On} is gone";
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.StartAsync(On, cancellation);
        await cluster.TakeInAsync(On, cancellation);
        return null;
    }
}
