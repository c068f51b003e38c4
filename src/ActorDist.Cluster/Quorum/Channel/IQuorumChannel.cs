using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Carries frames between quorum replicas. It may drop, duplicate or reorder them, and must not block.</summary>
internal interface IQuorumChannel
{
    /// <summary>Sends a frame, or drops it if the replica's address is unknown. The caller must not modify it afterwards.</summary>
    void Send(ReplicaId to, Schema.Frame frame);
}
