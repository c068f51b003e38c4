namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>One send or lookup of an operation. Like all times of the model, these are seconds on the run's clock.</summary>
/// <param name="Call">When the client sent it.</param>
/// <param name="Return">When the reply arrived, or the client gave up.</param>
/// <param name="Answer">The decisions that fit the reply, or null if it reports none.</param>
/// <param name="DeniesEffect">The reply says that the operation has not been applied so far.</param>
internal sealed record GroupAttempt(double Call, double Return, Decisions? Answer = null, bool DeniesEffect = false);
