using ActorDist.Core.Consensus;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: a single replica counts as a quorum.</summary>
internal sealed class OneVote : IQuorumRule
{
    public bool IsQuorum(Configuration configuration, uint votes) => (votes & configuration.All) != 0;
}
