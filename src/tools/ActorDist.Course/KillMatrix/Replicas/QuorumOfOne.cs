using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Proposing;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>Broken: any one replica is a quorum.</summary>
internal sealed class QuorumOfOne : IQuorumRule
{
    public bool IsQuorum(Configuration configuration, uint votes) => (votes & configuration.All) != 0;
}
