namespace ActorDist.NodeVerification.Simulation.Plans;

/// <summary>The scheduled faults of a simulation, in addition to continuous network faults.</summary>
internal enum FaultKind
{
    /// <summary>The process dies with everything that was not synced and starts again after a while.</summary>
    Crash,

    /// <summary>Messages from one node to another are lost for a while, one way only.</summary>
    Cut,

    /// <summary>A node is temporarily partitioned from all others.</summary>
    Isolate,

    /// <summary>The process is paused and later resumed.</summary>
    Pause,

    /// <summary>The node's clock jumps ahead.</summary>
    ClockJump,

    /// <summary>The node dies and its disk is lost: it comes back as another replica, outside the configuration.</summary>
    Wipe,

    /// <summary>An operator replaces a replica, preferably a wiped one, with a spare disk.</summary>
    Replace,

    /// <summary>An operator adds spare nodes, up to five replicas.</summary>
    Grow,

    /// <summary>An operator removes replicas, down to three.</summary>
    Shrink,

    /// <summary>Deleted registers are collected.</summary>
    Collect,
}
