namespace ActorDist.Core.Consensus.Proposing;

/// <summary>Decides whether a quorum read can return without a write-back.</summary>
internal interface IReadRule
{
    /// <summary>Whether the value with the highest accepted ballot is known to be chosen.</summary>
    /// <param name="configuration">The current configuration.</param>
    /// <param name="quorums">The quorum rule.</param>
    /// <param name="heard">Replicas that replied.</param>
    /// <param name="agreeing">Replicas that reported the highest accepted ballot and no later promise, except the one implied by that
    /// accept.</param>
    bool IsChosen(Configuration configuration, IQuorumRule quorums, uint heard, uint agreeing);
}
