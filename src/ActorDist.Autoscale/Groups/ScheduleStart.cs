namespace ActorDist.Autoscale.Groups;

/// <summary>The start of a policy version's schedule, in Unix milliseconds.</summary>
/// <param name="AtMs">The time at which the schedule started.</param>
/// <param name="FiredMs">The last execution of the policy's previous version, or 0.</param>
internal sealed record ScheduleStart(long AtMs, long FiredMs);
