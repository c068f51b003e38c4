namespace ActorDist.Autoscale.Groups.Schedules;

/// <summary>The schedule of one policy, with its progress.</summary>
/// <param name="PolicyId">The policy.</param>
/// <param name="Version">The policy's version, which changes with every edit.</param>
/// <param name="AtMs">The time of a one-time run, in Unix milliseconds.</param>
/// <param name="Cron">A five-field cron expression in UTC, for recurring runs.</param>
/// <param name="AfterMs">Only runs after this time are still pending. In Unix milliseconds.</param>
internal sealed record GroupSchedule(Guid PolicyId, long Version, long? AtMs, string? Cron, long AfterMs)
{
    /// <summary>Set if this stands for a range of <see cref="SkippedRuns"/>, which come due only if the clock goes back.</summary>
    internal long? SkippedUntilMs { get; init; }

    /// <inheritdoc cref="SkippedRuns.StartOf"/>
    internal long StartMs { get; init; }

    /// <summary>A group's schedules, each followed by its skipped ranges.</summary>
    internal static IEnumerable<GroupSchedule> Of(GroupState group)
    {
        foreach (var policy in group.Policies.Where(policy => policy.Draft.Schedule is not null))
        {
            var (atMs, cron) = policy.Draft.Schedule!;
            var schedule = new GroupSchedule(policy.Id, policy.Version, atMs, cron, policy.OccurrenceMs);
            yield return schedule with { StartMs = SkippedRuns.StartOf(group, policy) };
            foreach (var runs in SkippedRuns.Of(group, policy))
                yield return schedule with { AfterMs = runs.AfterMs, SkippedUntilMs = runs.UntilMs };
        }
    }

    /// <summary>Whether the policy was written under a clock that was ahead, so that it must start again from now.</summary>
    internal bool StartsAhead(long nowMs) => StartMs > nowMs + DesiredCapacity.MaxSkewMs;
}

/// <summary>An occurrence of a schedule.</summary>
/// <param name="Schedule">The schedule.</param>
/// <param name="AtMs">When it is due, Unix time in milliseconds.</param>
internal sealed record Occurrence(GroupSchedule Schedule, long AtMs)
{
    /// <summary>If set, the occurrences up to <see cref="AtMs"/> are skipped, and this note says which.</summary>
    internal string? SkipNote { get; init; }
}
