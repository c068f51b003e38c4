using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Coordinating;

namespace ActorDist.Core.Quorum;

/// <summary>The inputs and outputs of the roles that use the disk.</summary>
internal interface IQuorumPort : ICoordinatorPort
{
    /// <summary>Sends a reply once the changes that it reports are durable.</summary>
    void Reply(ReplicaId to, in QuorumReply reply);
}
