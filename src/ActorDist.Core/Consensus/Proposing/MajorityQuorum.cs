namespace ActorDist.Core.Consensus;

/// <summary>Requires a majority of every active set of the configuration, regardless of which members are reachable.</summary>
public sealed class MajorityQuorum : IQuorumRule
{
    /// <inheritdoc/>
    public bool IsQuorum(Configuration configuration, uint votes) => configuration.IsMajority(votes);
}
