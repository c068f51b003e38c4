namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>A commit read from the journal.</summary>
/// <param name="Before">The previous commit's sequence number.</param>
/// <param name="Sequence">This commit's sequence number.</param>
/// <param name="Writes">The encoded writes.</param>
internal sealed record JournalRecord(ulong Before, ulong Sequence, ReadOnlyMemory<byte> Writes);
