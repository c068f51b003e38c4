namespace ActorDist.Management.Overview.Gossip;

/// <summary>One node's own views of the membership, and its failure detector.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Now">Its clock, in Unix milliseconds.</param>
/// <param name="Views">Oldest first. The last one is current.</param>
/// <param name="PhiThreshold">The phi at which it marks a member unreachable.</param>
/// <param name="Heartbeats">The members that it monitors.</param>
internal sealed record GossipReport(
    string Node, long Now, IReadOnlyList<GossipView> Views, double PhiThreshold, IReadOnlyList<HeartbeatReading> Heartbeats)
    : OverviewProtocol.IOverviewMessage
{
    /// <summary>The recent times at which it missed a member's heartbeats, oldest first.</summary>
    public IReadOnlyList<Silence> Silences { get; init; } = [];
}

/// <summary>A time without heartbeats from a member.</summary>
/// <param name="Node">The silent member.</param>
/// <param name="Since">Its last heartbeat, in Unix milliseconds.</param>
/// <param name="Until">The last time at which it was known to be silent.</param>
/// <param name="Curve">The rise of phi, up to the threshold at most.</param>
internal sealed record Silence(string Node, long Since, long Until, IReadOnlyList<PhiPoint> Curve);

/// <summary>Phi at a time after the last heartbeat.</summary>
internal sealed record PhiPoint(long SilentMs, double Phi);

/// <summary>The membership as one node knew it.</summary>
/// <param name="At">When the node got this view, in Unix milliseconds.</param>
/// <param name="Leader">Empty if there is none.</param>
/// <param name="Members">Empty if the node is in no cluster.</param>
/// <param name="IsConverged">Whether a leader with this view may change the members' status.</param>
/// <param name="Explanation">What the leader is waiting for, or does next.</param>
internal sealed record GossipView(long At, string Leader, IReadOnlyList<GossipMember> Members, bool IsConverged, string Explanation);

/// <summary>A member in a view. <c>HasSeen</c> is true if the member is known to have the same version of the gossip.</summary>
internal sealed record GossipMember(string Node, string Status, bool IsReachable, bool HasSeen);

/// <summary>A member's phi, at most 999, and the time since its last heartbeat. <c>IsLate</c> is true after two intervals.</summary>
internal sealed record HeartbeatReading(string Node, double Phi, double SilentMs, bool IsLate);
