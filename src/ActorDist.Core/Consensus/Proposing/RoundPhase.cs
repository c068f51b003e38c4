namespace ActorDist.Core.Consensus.Proposing;

internal enum RoundPhase
{
    Idle,

    /// <summary>Waits for a quorum to report the same accepted state.</summary>
    Reading,

    /// <summary>Waits for a quorum to promise the ballot.</summary>
    Preparing,

    /// <summary>Waits for a quorum to accept the proposed state.</summary>
    Accepting,

    /// <summary>Pauses after a conflict with another proposer.</summary>
    BackingOff,

    /// <summary>Waits for the next requests of the clients that were just answered (<see cref="FollowUpWait"/>).</summary>
    Gathering,
}
