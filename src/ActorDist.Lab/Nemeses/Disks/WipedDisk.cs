namespace ActorDist.Lab.Nemeses.Disks;

/// <summary>A killed node whose disk is gone; it comes back with an empty one, which is another replica.</summary>
/// <param name="name">The node.</param>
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
