namespace ActorDist.Core.Consensus.Proposing;

/// <summary>Decides whether votes form a quorum.</summary>
internal interface IQuorumRule
{
    /// <summary>Whether these votes make a quorum of the configuration.</summary>
    /// <param name="configuration">The configuration in force.</param>
    /// <param name="votes">Bits by position in <see cref="Configuration.Members"/>.</param>
    bool IsQuorum(Configuration configuration, uint votes);
}
