namespace ActorDist.Core.Consensus.Collection;

/// <summary>Progress of a tombstone collection at its coordinator.</summary>
/// <param name="Phase">The current phase.</param>
/// <param name="Asked">Number of candidate registers.</param>
/// <param name="Confirmed">Number of tombstones that every replica accepted.</param>
internal sealed record CollectionStatus(CollectionPhase Phase, int Asked, int Confirmed);
