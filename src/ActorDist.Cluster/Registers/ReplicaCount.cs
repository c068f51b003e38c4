namespace ActorDist.Cluster.Registers;

/// <summary>The availability of a store's replicas, as seen from this node.</summary>
/// <param name="Store">"registers" or "quorum store".</param>
/// <param name="Replicas">The size of the replica set, or 0 before bootstrap.</param>
/// <param name="Missing">A readable explanation for each unreachable replica.</param>
internal sealed record ReplicaCount(string Store, int Replicas, IReadOnlyList<string> Missing)
{
    /// <summary>The number of reachable replicas.</summary>
    public int Answering => Replicas - Missing.Count;
}
