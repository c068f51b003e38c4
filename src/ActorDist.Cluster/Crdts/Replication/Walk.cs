namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>The messages that make DistributedData's replicator iterate over all its keys.</summary>
internal enum Walk
{
    /// <summary>A gossip tick, which takes ten passes to send the digests.</summary>
    Gossip,

    /// <summary>A delta tick, which takes one pass per peer even if nothing has changed.</summary>
    Deltas,

    /// <summary>A peer's digests have arrived.</summary>
    Status,
}
