using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>Carries frames between replicas. It may drop, duplicate or reorder them, and must not block.</summary>
internal interface IReplicaChannel
{
    /// <summary>Sends a frame, or drops it if the replica's address is unknown. The caller must not modify it afterwards.</summary>
    void Send(ReplicaId to, Schema.Frame frame);
}
