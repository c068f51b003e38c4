namespace ActorDist.Core.Membership;

/// <summary>A node's current conclusion about a possibly crashed member.</summary>
internal enum EvidenceState
{
    /// <summary>Probes are running and have no result yet.</summary>
    Probing,

    /// <summary>The probes were inconclusive, so the split-brain resolver decides.</summary>
    Ambiguous,

    /// <summary>Its port refuses; more votes are needed or awaited.</summary>
    Refused,

    /// <summary>A member found it alive or its port open, so the split-brain resolver decides.</summary>
    Vetoed,

    /// <summary>A majority found its port refused and no member vetoed, so it was downed.</summary>
    Decided,
}
