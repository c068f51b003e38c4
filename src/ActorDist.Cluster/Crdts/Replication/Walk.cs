namespace ActorDist.Cluster.Crdts.Replication;

/// <summary>What has DistributedData's replicator walk over all its keys.</summary>
internal enum Walk
{
    /// <summary>It is time to send digests: ten walks.</summary>
    Gossip,

    /// <summary>It is time to send deltas: a walk for each peer, though nothing has changed.</summary>
    Deltas,

    /// <summary>Digests of a peer.</summary>
    Status,
}
