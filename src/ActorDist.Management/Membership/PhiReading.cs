using System.Text.Json.Serialization;

namespace ActorDist.Management.Membership;

/// <summary>A snapshot of this node's failure detector for one member.</summary>
/// <param name="Address">The member.</param>
/// <param name="IsMonitored">False if this node has no heartbeats from the member, which makes the detector's values meaningless. A node
/// monitors only a few ring neighbours (<c>monitored-by-nr-of-members</c>), and a new member may not have replied yet.</param>
/// <param name="Phi">-log10 of the probability that a heartbeat will still arrive (Hayashibara et al., The phi accrual failure detector,
/// 2004). Infinite if the probability underflows. Null if the member is not monitored or another kind of detector is configured.</param>
/// <param name="SinceLastHeartbeatMs">Milliseconds since the last heartbeat reply. Null whenever phi is.</param>
/// <param name="IsAvailable">True if phi is below the threshold or the member is not monitored.</param>
/// <param name="IsUnreachable">Whether any member has marked it unreachable in the gossip.</param>
internal sealed record PhiReading(
    string Address,
    bool IsMonitored,
    [property: JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)] double? Phi,
    double? SinceLastHeartbeatMs,
    bool IsAvailable,
    bool IsUnreachable);
