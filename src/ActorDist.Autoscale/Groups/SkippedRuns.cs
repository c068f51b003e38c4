namespace ActorDist.Autoscale.Groups;

/// <summary>A range of scheduled runs that were skipped as too late. They can still fire if the clock goes back.</summary>
/// <param name="AfterMs">The exclusive start.</param>
/// <param name="UntilMs">The inclusive end.</param>
internal sealed record SkippedRuns(long AfterMs, long UntilMs)
{
    public static IReadOnlyList<SkippedRuns> Of(GroupState group, ScalingPolicy policy) => group.ScheduleOf(policy).Skipped;

    /// <summary>The time at which this policy version's schedule started, or 0 if it is no longer known.</summary>
    public static long StartOf(GroupState group, ScalingPolicy policy)
    {
        if (group.ScheduleOf(policy).Start is { } start)
            return start.AtMs;
        return policy.TouchedMs == 0 ? policy.OccurrenceMs : 0;
    }

    /// <summary>Records the start time of new schedules, so that it can be rewound if the clock turns out to have been ahead.</summary>
    public static GroupState Begin(GroupState group, IEnumerable<ScalingPolicy> written) => written
        .Where(policy => policy.Draft.Schedule is not null)
        .Aggregate(group, (begun, policy) => begun.With(policy, new ScheduleLog(new ScheduleStart(policy.OccurrenceMs, FiredMs: 0), [])));

    /// <summary>Like <see cref="Begin"/>, but carries over the previous version's last execution time and skipped runs.</summary>
    public static GroupState Edit(GroupState group, ScalingPolicy earlier, ScalingPolicy edited)
    {
        if (edited.Draft.Schedule is null)
            return group;

        var skipped = Of(group, earlier).Where(runs => runs.UntilMs < edited.OccurrenceMs);
        return group.With(edited, new ScheduleLog(new ScheduleStart(edited.OccurrenceMs, earlier.TouchedMs), [.. skipped]));
    }

    /// <summary>Moves the start back. The runs in between become due, unless an earlier policy version may have fired them.</summary>
    public static GroupState Restart(GroupState group, ScalingPolicy policy, long startMs)
    {
        var log = group.ScheduleOf(policy);
        var firedMs = log.Start?.FiredMs ?? 0;
        var skipped = log.Skipped.Append(new SkippedRuns(Math.Max(startMs, firedMs), StartOf(group, policy)))
            .Where(runs => runs.AfterMs < runs.UntilMs);
        return group.With(policy, new ScheduleLog(new ScheduleStart(startMs, firedMs), [.. skipped]));
    }

    /// <summary>Replaces a policy's ranges, and keeps its start.</summary>
    public static GroupState Store(GroupState group, ScalingPolicy policy, IEnumerable<SkippedRuns> ranges) =>
        group.With(policy, group.ScheduleOf(policy) with { Skipped = [.. ranges] });

    public bool Contains(long atMs) => AfterMs < atMs && atMs <= UntilMs;
}
