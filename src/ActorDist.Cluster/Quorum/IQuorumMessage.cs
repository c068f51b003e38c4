namespace ActorDist.Cluster.Quorum;

/// <summary>A remote message, serialized by <see cref="QuorumSerializer"/>.</summary>
internal interface IQuorumMessage;
