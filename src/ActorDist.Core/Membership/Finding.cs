namespace ActorDist.Core.Membership;

/// <summary>The result of probing a member, broadcast as a vote.</summary>
internal enum Finding
{
    /// <summary>Its process has ended: the probe port is closed or belongs to another incarnation.</summary>
    Refused,

    /// <summary>Its port accepts connections but sends nothing, as with a paused process. This is a veto.</summary>
    Open,

    /// <summary>It replied to the probe or to a message. This is a veto.</summary>
    Alive,
}
