namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>A request's quorum sizes on one ring.</summary>
/// <param name="N">Replicas of the key.</param>
/// <param name="R">Replies that a get needs.</param>
/// <param name="W">Replies that a put needs.</param>
/// <param name="PR">How many of a get's must come from primaries.</param>
/// <param name="PW">How many of a put's must come from primaries.</param>
internal sealed record QuorumSizes(int N, int R, int W, int PR, int PW);
