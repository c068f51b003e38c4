namespace ActorDist.Core.Consensus.Proposing;

/// <summary>Requires a majority of every active set of the configuration, regardless of which members are reachable.</summary>
internal sealed class MajorityQuorum : IQuorumRule
{
    /// <inheritdoc/>
    public bool IsQuorum(Configuration configuration, uint votes) => configuration.IsMajority(votes);
}
