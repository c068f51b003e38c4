namespace ActorDist.Autoscale.Groups;

/// <summary>A group's record of one policy version's schedule. It lets the schedule recover if the clock was ahead.</summary>
/// <param name="Start">Null once it has expired.</param>
/// <param name="Skipped">Oldest first.</param>
internal sealed record ScheduleLog(ScheduleStart? Start, IReadOnlyList<SkippedRuns> Skipped);
