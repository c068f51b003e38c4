using System.Collections.Immutable;

namespace ActorDist.Core.Consensus;

/// <summary>Progress of a replica set change at its coordinator.</summary>
/// <param name="Phase">The current phase.</param>
/// <param name="Target">The requested replica set.</param>
/// <param name="Copies">The reported progress of each copying replica.</param>
/// <param name="Failure">Why the change failed, or null.</param>
public sealed record ReconfigurationStatus(
    ReconfigurationPhase Phase, ImmutableArray<Member> Target, ImmutableDictionary<ReplicaId, CopyProgress> Copies, string? Failure)
{
    /// <summary>Whether this replica drives no change now.</summary>
    public bool IsOver => Phase is ReconfigurationPhase.Idle or ReconfigurationPhase.Done or ReconfigurationPhase.Failed;

    /// <summary>A human-readable detail on what blocks the current phase, or null.</summary>
    public string? WaitsFor { get; init; }
}
