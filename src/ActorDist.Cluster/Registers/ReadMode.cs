namespace ActorDist.Cluster.Registers;

/// <summary>How current a read must be.</summary>
public enum ReadMode
{
    /// <summary>Sees every operation that was answered before it began. Needs a quorum.</summary>
    Linearizable,

    /// <summary>
    /// Returns the latest chosen value that this node knows, with its maximum age, without a quorum. A node outside the replica set asks
    /// the replicas.
    /// </summary>
    Stale,
}
