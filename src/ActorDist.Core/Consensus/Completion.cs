namespace ActorDist.Core.Consensus;

/// <summary>The answer to a request.</summary>
internal readonly record struct Completion(RegisterRequest Request, Outcome Outcome);
