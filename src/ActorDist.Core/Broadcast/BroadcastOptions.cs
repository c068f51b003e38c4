namespace ActorDist.Core.Broadcast;

/// <summary>Limits of a causal broadcast.</summary>
/// <param name="MaxUnstable">Maximum number of a replica's operations that have not reached all members. At the limit it rejects new ones,
/// which bounds the log.</param>
/// <param name="MaxPending">Maximum number of operations waiting for a dependency. Others are dropped and requested later.</param>
/// <param name="MaxBatch">Maximum operations per message.</param>
/// <param name="MaxPayload">Maximum bytes per operation.</param>
/// <param name="MaxBatchBytes">Payload bytes at which a message is full.</param>
/// <param name="CompactEvery">Number of stable operations that triggers a checkpoint.</param>
internal sealed record BroadcastOptions(
    int MaxUnstable = 16 * 1024,
    int MaxPending = 4096,
    int MaxBatch = 256,
    int MaxPayload = 256 * 1024,
    int MaxBatchBytes = 512 * 1024,
    int CompactEvery = 256);
