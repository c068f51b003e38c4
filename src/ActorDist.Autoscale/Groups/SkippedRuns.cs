namespace ActorDist.Autoscale.Groups;

/// <summary>
/// A range of a schedule's runs that were skipped as too late, and so have never fired. If the clock was only ahead, their time is
/// still to come. Ranges are stored among the group's <see cref="RememberedKeys"/>, which older nodes preserve.
/// </summary>
/// <param name="AfterMs">The exclusive start.</param>
/// <param name="UntilMs">The inclusive end.</param>
internal sealed record SkippedRuns(long AfterMs, long UntilMs)
{
    private const int KeptPerPolicy = 3;

    public static IEnumerable<SkippedRuns> Of(GroupState group, ScalingPolicy policy) => group.Keys.Keys
        .Where(key => key.Key == policy.Id && key.Desired == policy.Version)
        .Select(key => new SkippedRuns((long)key.BodyHash, key.AtMs));

    public static GroupState Store(GroupState group, ScalingPolicy policy, IEnumerable<SkippedRuns> ranges) => group with
    {
        Keys = group.Keys.Replace(policy.Id, ranges.TakeLast(KeptPerPolicy).Select(range =>
            new RememberedKey(policy.Id, (ulong)range.AfterMs, Guid.Empty, range.UntilMs, GroupOutcome.Superseded, (int)policy.Version))),
    };

    public bool Contains(long atMs) => AfterMs < atMs && atMs <= UntilMs;
}
