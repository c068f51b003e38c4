namespace ActorDist.Core.Broadcast;

/// <summary>Why an operation was rejected without effect.</summary>
internal enum BroadcastRefusal
{
    /// <summary>The operation was accepted.</summary>
    None,

    /// <summary>This replica is outside the configuration, or is joining or leaving it.</summary>
    NotAMember,

    /// <summary><see cref="BroadcastOptions.MaxUnstable"/> operations of this replica have not reached all members.</summary>
    LogFull,
}
