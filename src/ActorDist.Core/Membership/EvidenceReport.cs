namespace ActorDist.Core.Membership;

/// <summary>A node's evidence on a member that may have crashed.</summary>
/// <param name="Member">The member.</param>
/// <param name="State">The current conclusion.</param>
/// <param name="Reason">Why it is being probed.</param>
/// <param name="RefusedBy">Members whose current vote reports a refused port.</param>
/// <param name="VetoedBy">Members that found it alive or its port open.</param>
/// <param name="DecidedBy">The member that downed it, if known.</param>
internal sealed record EvidenceReport(
    MemberKey Member,
    EvidenceState State,
    string Reason,
    IReadOnlyList<MemberKey> RefusedBy,
    IReadOnlyList<MemberKey> VetoedBy,
    MemberKey? DecidedBy)
{
    /// <summary>Whether the reason is a lost connection.</summary>
    public bool LostConnection { get; init; }
}
