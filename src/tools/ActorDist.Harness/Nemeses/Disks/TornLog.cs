namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>Kills a node and leaves a partial record at the end of its log. The node must restart without losing data.</summary>
internal sealed class TornLog(string name) : Fault(name, $"{name} killed by SIGKILL in the middle of a write to its log")
{
    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        await node.KillAsync(cancellation);
        var log = StorageLog.Of(node);
        var torn = log.Tear() is > 0 and var bytes
            ? $"{log.Name} of {On} ends after {bytes} bytes of a record"
            : $"{log.Name} of {On} ends within a record, which the kill itself has torn";
        return StorageJournal.Of(node) is { } journal ? $"{torn}, and {journal.Name} after {journal.Tear()} bytes of one" : torn;
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        await cluster.StartAsync(On, cancellation);
        return null;
    }
}
