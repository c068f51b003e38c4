using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>The result of an owner's command on a group's register.</summary>
/// <param name="Outcome">Whether the command took effect.</param>
/// <param name="Epoch">The group's epoch, on success.</param>
/// <param name="Goal">The group's desired state, on success.</param>
/// <param name="Error">The reason for a failure.</param>
internal sealed record RecordReply(RecordOutcome Outcome, long Epoch = 0, ConvergenceGoal? Goal = null, string Error = "")
{
    /// <summary>The version of the group's register, after a read.</summary>
    internal long RegisterVersion { get; init; }
}
