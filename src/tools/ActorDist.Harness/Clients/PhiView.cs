using System.Text.Json.Serialization;
using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Clients;

/// <summary>A node's suspicion of its peers, from GET /cluster/phi.</summary>
/// <param name="Evidence">Current and recent crash investigations.</param>
/// <param name="Members">The other members.</param>
internal sealed record PhiView(IReadOnlyList<EvidenceView> Evidence, IReadOnlyList<SuspicionView> Members)
{
    /// <summary>The phi at which a member becomes unreachable.</summary>
    public double Threshold { get; init; }

    /// <summary>The latest crash evidence on a node's incarnation, or null if it was not probed.</summary>
    public EvidenceView? Of(string name, string uid) => Evidence.LastOrDefault(row =>
        string.Equals(row.Name, name, StringComparison.Ordinal) && string.Equals($"{row.Uid}", uid, StringComparison.Ordinal));
}

/// <summary>A failure detector's view of one member.</summary>
/// <param name="Address">The member.</param>
/// <param name="Phi">Suspicion; null if this node does not watch it.</param>
/// <param name="SinceLastHeartbeatMs">Milliseconds since the last answer to a heartbeat; null as for <paramref name="Phi"/>.</param>
/// <param name="IsUnreachable">The gossip marks it unreachable.</param>
internal sealed record SuspicionView(
    string Address,
    [property: JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)] double? Phi,
    double? SinceLastHeartbeatMs,
    bool IsUnreachable);

/// <summary>One node's crash evidence on a member's incarnation.</summary>
/// <param name="Name">The member.</param>
/// <param name="Uid">Its incarnation.</param>
/// <param name="State">Probing, Ambiguous, Refused, Vetoed or Decided.</param>
/// <param name="IsOpen">Whether probing continues.</param>
/// <param name="Reason">Why probing started.</param>
/// <param name="RefusedBy">Members whose connections its port refused.</param>
/// <param name="VetoedBy">Members that found it alive or its port open.</param>
/// <param name="DecidedBy">The member that downed it, or null.</param>
internal sealed record EvidenceView(
    string Name,
    long Uid,
    string State,
    bool IsOpen,
    string Reason,
    IReadOnlyList<string> RefusedBy,
    IReadOnlyList<string> VetoedBy,
    string? DecidedBy = null)
{
    /// <summary>Whether the member was downed on this evidence.</summary>
    public bool IsDecided => string.Equals(State, "Decided", StringComparison.Ordinal);

    /// <summary>A one-line summary.</summary>
    public override string ToString() => $"{State.ToLowerInvariant()}: {Reason}; refused by {Names.Of(RefusedBy)}; vetoed by {Names.Of(VetoedBy)}"
        + (DecidedBy is null ? "" : $"; downed by {DecidedBy}");
}
