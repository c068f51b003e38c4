namespace ActorDist.Client;

/// <summary>The answer to a scaling request that is executed.</summary>
/// <param name="IsReplay">Whether an earlier call with the same ID, or an earlier attempt of this call, had executed it.</param>
public sealed record SubmitAnswer(bool IsReplay);
