namespace ActorDist.Core.Membership;

/// <summary>The result of one connection attempt to a member's probe port.</summary>
internal enum ProbeResult
{
    /// <summary>The connection was refused: nothing listens there.</summary>
    Refused,

    /// <summary>The member sent its greeting.</summary>
    Hello,

    /// <summary>Another incarnation answered, so the probed one no longer holds the port.</summary>
    OtherIncarnation,

    /// <summary>The connection was accepted but no greeting came. The process is paused, or another program holds the port.</summary>
    Silent,

    /// <summary>The connection was accepted and then reset, as by an exiting process. Probe again.</summary>
    Reset,

    /// <summary>Inconclusive: a timeout, an unrecognized greeting, a self-connection or an unknown port.</summary>
    Ambiguous,
}
