namespace ActorDist.Cluster.Registers;

/// <summary>
/// A replica set change, by node names. To replace a lost disk, remove and add the same name: this removes the old replica ID and adds the
/// running node's new one.
/// </summary>
/// <param name="Add">Nodes to add; each must be a running member.</param>
/// <param name="Remove">Replicas to remove; they need not run.</param>
public sealed record ReplicaChange(IReadOnlyList<string> Add, IReadOnlyList<string> Remove)
{
    /// <summary>Cancels the change in progress and keeps the previous replica set.</summary>
    public static ReplicaChange Cancel { get; } = new([], []);

    /// <summary>Removes silent replicas even if they may hold every copy of some quorum objects. The majorities are still required.</summary>
    public bool Force { get; init; }
}
