namespace ActorDist.Core.StateMachines;

/// <summary>When a replica answers a stale read without asking a quorum. Less support makes writes cheaper.</summary>
internal enum StaleReadSupport
{
    /// <summary>A record stores the last chosen state beside the accepted one, so each write stores two states.</summary>
    Always,

    /// <summary>A record stores one state, which a stale read returns once the replica knows that it is chosen.</summary>
    BetweenWrites,

    /// <summary>A record stores one state, and the replicas are not told that it is chosen.</summary>
    Never,
}
