namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>A commit as it is read from the journal.</summary>
/// <param name="Before">Sequence number of the commit before it.</param>
/// <param name="Sequence">Its own.</param>
/// <param name="Writes">Its writes, encoded.</param>
internal sealed record JournalRecord(ulong Before, ulong Sequence, ReadOnlyMemory<byte> Writes);
