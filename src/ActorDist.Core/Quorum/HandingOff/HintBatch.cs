namespace ActorDist.Core.Quorum.HandingOff;

/// <summary>Hints that were sent and are not confirmed yet.</summary>
/// <param name="Message">Sent again until the replica answers.</param>
/// <param name="Commit">Must be durable before the message leaves.</param>
/// <param name="SentAt">When it was last sent.</param>
/// <param name="Attempts">How often it was sent.</param>
internal sealed record HintBatch(QuorumProtocol.HandOff Message, long Commit, long SentAt, int Attempts);
