namespace ActorDist.Core.Quorum;

/// <summary>The answer to a request.</summary>
internal readonly record struct QuorumCompletion(QuorumRequest Request, QuorumOutcome Outcome);
