namespace ActorDist.Cluster.Registers;

/// <summary>Counts the replicas that this node can reach. It sends no messages, so it is cheap to poll.</summary>
internal interface IReplicaCensus
{
    /// <summary>Returns one count per store.</summary>
    IReadOnlyList<ReplicaCount> Count();
}
