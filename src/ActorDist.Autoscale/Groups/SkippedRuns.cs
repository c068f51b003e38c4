namespace ActorDist.Autoscale.Groups;

/// <summary>
/// A range of scheduled runs that were skipped as too late. If the clock was ahead and is corrected, they can still fire. Ranges are stored
/// in the group's <see cref="RememberedKeys"/>.
/// </summary>
/// <param name="AfterMs">The exclusive start.</param>
/// <param name="UntilMs">The inclusive end.</param>
internal sealed record SkippedRuns(long AfterMs, long UntilMs)
{
    private const int KeptPerPolicy = 3;

    private const GroupOutcome Range = GroupOutcome.Superseded, Start = GroupOutcome.Done;

    public static IEnumerable<SkippedRuns> Of(GroupState group, ScalingPolicy policy) =>
        Entries(group, policy, Range).Select(key => new SkippedRuns((long)key.BodyHash, key.AtMs));

    /// <summary>The time at which this policy version's schedule started, or 0 if it is no longer known.</summary>
    public static long StartOf(GroupState group, ScalingPolicy policy) =>
        Entries(group, policy, Start).Select(key => key.AtMs).FirstOrDefault(policy.TouchedMs == 0 ? policy.OccurrenceMs : 0);

    /// <summary>Records the start time of new schedules, so that it can be rewound if the clock turns out to have been ahead.</summary>
    public static GroupState Begin(GroupState group, IEnumerable<ScalingPolicy> written) => written
        .Where(policy => policy.Draft.Schedule is not null)
        .Aggregate(group, (begun, policy) => Store(begun, policy, [], policy.OccurrenceMs));

    /// <summary>Like <see cref="Begin"/>, but carries over the previous version's last execution time and skipped runs.</summary>
    public static GroupState Edit(GroupState group, ScalingPolicy earlier, ScalingPolicy edited) => edited.Draft.Schedule is null
        ? group
        : Store(group, edited, Of(group, earlier).Where(runs => runs.UntilMs < edited.OccurrenceMs), edited.OccurrenceMs, earlier.TouchedMs);

    /// <summary>Moves the start back. The runs in between become due, unless an earlier version of the policy may have fired them.</summary>
    public static GroupState Restart(GroupState group, ScalingPolicy policy, long startMs)
    {
        var firedMs = Entries(group, policy, Start).Select(key => (long)key.BodyHash).FirstOrDefault();
        var ranges = Of(group, policy).Append(new SkippedRuns(Math.Max(startMs, firedMs), StartOf(group, policy)));
        return Store(group, policy, ranges.Where(runs => runs.AfterMs < runs.UntilMs), startMs, firedMs);
    }

    public static GroupState Store(GroupState group, ScalingPolicy policy, IEnumerable<SkippedRuns> ranges, long? startMs = null, long firedMs = 0)
    {
        var start = startMs is { } atMs ? [Entry(Start, firedMs, atMs)] : Entries(group, policy, Start);
        var skipped = ranges.TakeLast(KeptPerPolicy).Select(range => Entry(Range, range.AfterMs, range.UntilMs));
        return group with { Keys = group.Keys.Replace(policy.Id, start.Concat(skipped)) };

        RememberedKey Entry(GroupOutcome kind, long afterMs, long untilMs) =>
            new(policy.Id, (ulong)afterMs, Guid.Empty, untilMs, kind, (int)policy.Version);
    }

    /// <summary>
    /// The group's records without the expired ones. The ranges of a current policy never expire, because a clock can stay ahead for any
    /// length of time. Its start time does expire. Otherwise a clock that is wrongly far behind would restart every schedule.
    /// </summary>
    public static RememberedKeys UnexpiredKeys(GroupState group, long nowMs) =>
        group.Keys.Since(nowMs, isNeeded: key => key.Outcome == Range && group.Policy(key.Key)?.Version == key.Desired);

    public bool Contains(long atMs) => AfterMs < atMs && atMs <= UntilMs;

    private static IEnumerable<RememberedKey> Entries(GroupState group, ScalingPolicy policy, GroupOutcome kind) =>
        group.Keys.Keys.Where(key => key.Key == policy.Id && key.Desired == policy.Version && key.Outcome == kind);
}
