namespace ActorDist.Core.Consensus.Proposing;

/// <summary>The delay after a conflict with another proposer.</summary>
internal interface IBackoff
{
    /// <summary>Milliseconds before the next attempt.</summary>
    /// <param name="attempt">1 after the first conflict, and so on.</param>
    long Delay(int attempt);
}
