using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Proposing;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: a single replica counts as a quorum.</summary>
internal sealed class OneVote : IQuorumRule
{
    public bool IsQuorum(Configuration configuration, uint votes) => (votes & configuration.All) != 0;
}
