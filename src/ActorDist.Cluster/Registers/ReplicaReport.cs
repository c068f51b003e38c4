namespace ActorDist.Cluster.Registers;

/// <summary>The status of a node's replica.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Replica">Its replica ID, as 32 hexadecimal digits.</param>
/// <param name="Cluster">Its cluster ID, or empty.</param>
/// <param name="Epoch">The epoch of its latest known configuration, or 0.</param>
/// <param name="Configuration">That configuration, formatted for display.</param>
/// <param name="IsMember">Whether the node is in that configuration.</param>
/// <param name="Copied">The number of registers copied during a replica set change, otherwise null.</param>
/// <param name="CopyDone">Whether that copy is complete.</param>
/// <param name="BusyRegisters">The number of registers for which it is running a round.</param>
/// <param name="LastQuorumContact">The time since it last reached a quorum, directly or through another proposer. Null if it has not since
/// it started.</param>
public sealed record ReplicaReport(
    string Node,
    string Replica,
    string Cluster,
    long Epoch,
    string Configuration,
    bool IsMember,
    long? Copied,
    bool CopyDone,
    int BusyRegisters,
    TimeSpan? LastQuorumContact);
