using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Crdts;

/// <summary>The outcome of a CRDT update.</summary>
/// <param name="Kind">Done means confirmed at the requested level. Failed means that nothing changed. Unknown means that the update was not
/// confirmed but may still replicate, so do not retry a non-idempotent update such as an increment.</param>
/// <param name="Error">The reason, unless the update is done.</param>
public sealed record CrdtOutcome(OutcomeKind Kind, string? Error)
{
    /// <summary>Whether this is the stored result of an earlier request with the same idempotency key.</summary>
    public bool IsReplay { get; init; }

    /// <summary>A successful outcome.</summary>
    public static CrdtOutcome Done { get; } = new(OutcomeKind.Done, Error: null);
}
