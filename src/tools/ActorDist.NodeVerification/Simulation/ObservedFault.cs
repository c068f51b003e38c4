namespace ActorDist.NodeVerification.Simulation;

/// <summary>Kinds of effects, in the order they are shown.</summary>
internal enum ObservedFault
{
    /// <summary>Messages lost at random.</summary>
    MessagesLost,

    /// <summary>Messages delivered twice.</summary>
    MessagesDoubled,

    /// <summary>Messages delayed so long that they arrived far out of order.</summary>
    MessagesLate,

    /// <summary>Messages dropped by a cut link.</summary>
    MessagesCut,

    /// <summary>Messages to a node that was down.</summary>
    MessagesToTheDead,

    /// <summary>Processes killed.</summary>
    Crashes,

    /// <summary>Unsynced writes lost in a crash.</summary>
    WritesLost,

    /// <summary>Commits that only partly survived a crash.</summary>
    TornCommits,

    /// <summary>Processes stopped for a while.</summary>
    Pauses,

    /// <summary>Clocks that jumped.</summary>
    ClockJumps,

    /// <summary>Disks lost.</summary>
    DisksLost,

    /// <summary>Configuration changes, counting joint and stable ones separately.</summary>
    Reconfigurations,

    /// <summary>Tombstones removed by an acceptor.</summary>
    TombstonesDropped,

    /// <summary>Operations retried on another node.</summary>
    Retries,

    /// <summary>Stale reads answered by a node that was cut off.</summary>
    StaleReadsCutOff,
}
