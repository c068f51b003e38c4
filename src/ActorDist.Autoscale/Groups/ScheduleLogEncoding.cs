namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Stores a <see cref="ScheduleLog"/> in the layout of <see cref="RememberedKey"/>, one entry for the start and one for each range.
/// <c>Key</c> is the policy's ID, <c>Desired</c> its version, and <c>Outcome</c> the kind of entry. <c>BodyHash</c> and <c>AtMs</c>
/// hold the two times.
/// </summary>
internal static class ScheduleLogEncoding
{
    private const int RangesPerPolicy = 3;
    private const GroupOutcome StartEntry = GroupOutcome.Done;
    private const GroupOutcome RangeEntry = GroupOutcome.Superseded;

    public static ScheduleLog Read(RememberedKeys keys, ScalingPolicy policy)
    {
        var entries = keys.Keys.Where(key => key.Key == policy.Id && key.Desired == policy.Version).ToLookup(key => key.Outcome);
        var start = entries[StartEntry].Select(key => new ScheduleStart(key.AtMs, FiredMs: (long)key.BodyHash)).FirstOrDefault();
        return new ScheduleLog(start, [.. entries[RangeEntry].Select(key => new SkippedRuns((long)key.BodyHash, key.AtMs))]);
    }

    /// <summary>Keeps only the newest ranges.</summary>
    public static RememberedKeys Write(RememberedKeys keys, ScalingPolicy policy, ScheduleLog log)
    {
        var entries = log.Skipped.TakeLast(RangesPerPolicy).Select(range => Entry(RangeEntry, range.AfterMs, range.UntilMs));
        if (log.Start is { } start)
            entries = entries.Prepend(Entry(StartEntry, start.FiredMs, start.AtMs));
        return keys.Replace(policy.Id, entries);

        RememberedKey Entry(GroupOutcome kind, long firstMs, long secondMs) =>
            new(policy.Id, (ulong)firstMs, Guid.Empty, secondMs, kind, (int)policy.Version);
    }

    /// <summary>Whether an entry is a range of this policy version.</summary>
    public static bool IsSkippedRuns(RememberedKey key, ScalingPolicy? policy) =>
        key.Outcome == RangeEntry && policy?.Version == key.Desired;
}
