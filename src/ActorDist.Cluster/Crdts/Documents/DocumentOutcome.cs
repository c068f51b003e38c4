using ActorDist.Core.Crdts.Documents;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>The outcome of a valid edit.</summary>
/// <param name="Kind">Whether the edit was applied.</param>
/// <param name="Revision">The document's revision on this node afterwards.</param>
/// <param name="Error">The reason, unless the edit was accepted.</param>
internal sealed record DocumentOutcome(DocumentOutcomeKind Kind, DocumentRevision Revision, string? Error);

/// <summary>How an edit ended.</summary>
internal enum DocumentOutcomeKind
{
    /// <summary>The edit was applied and is on the disks of its level.</summary>
    Accepted,

    /// <summary>The edit was based on an old revision, so nothing was changed.</summary>
    Stale,

    /// <summary>The edit may have been applied, and may be lost if the node stops.</summary>
    Unknown,

    /// <summary>Too few replicas answered, so nothing was changed.</summary>
    Failed,
}
