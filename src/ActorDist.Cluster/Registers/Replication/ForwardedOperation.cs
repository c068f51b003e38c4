using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Tags a request that another node forwarded to this one.</summary>
/// <param name="From">The sender's replica ID.</param>
/// <param name="Number">The sender's request number.</param>
internal sealed record ForwardedOperation(ReplicaId From, long Number);
