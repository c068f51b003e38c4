namespace ActorDist.Autoscale.Groups;

/// <summary>Computes desired sizes and remaining cooldowns.</summary>
public static class DesiredCapacity
{
    /// <summary>How far a stored time may lie ahead because of ordinary clock skew or a delayed command.</summary>
    internal const long MaxSkewMs = 10_000;

    /// <summary>Applies an adjustment to the current desired size, and clamps the result to the group's minimum and maximum.</summary>
    public static int After(GroupConfiguration configuration, int current, Adjustment adjustment, double metric = 0) =>
        (int)Math.Clamp(adjustment.Wanted(current, metric), configuration.MinEntities, configuration.MaxEntities);

    /// <summary>
    /// Target tracking scales from the active servers. If the group never had an owner, as without a cloud, it uses the desired size
    /// instead.
    /// </summary>
    internal static int After(GroupState group, Adjustment adjustment, double metric) =>
        adjustment is Adjustment.TargetTracking tracking && group.Fence > 0
            ? Within(group.Configuration, tracking.Wanted(group.Desired, group.Active.Count(), metric))
            : After(group.Configuration, group.Desired, adjustment, metric);

    /// <summary>Clamps a size to the group's minimum and maximum. New limits apply immediately, regardless of cooldowns.</summary>
    public static int Within(GroupConfiguration configuration, int current) =>
        Math.Clamp(current, configuration.MinEntities, configuration.MaxEntities);

    /// <summary>
    /// The milliseconds until both the group's and the policy's cooldown have expired, or 0. <paramref name="nowMs"/> is Unix time.
    /// </summary>
    public static long CooldownLeftMs(GroupState group, ScalingPolicy policy, long nowMs) =>
        Math.Max(CooldownLeftMs(group, nowMs), Left(policy.TouchedMs, policy.Draft.CooldownMs, nowMs));

    /// <summary>The milliseconds until the group's cooldown expires, or 0. <paramref name="nowMs"/> is Unix time.</summary>
    public static long CooldownLeftMs(GroupState group, long nowMs) =>
        Left(group.TouchedMs, group.Configuration.CooldownSeconds * 1000L, nowMs);

    /// <summary>
    /// Ignores an execution time that is more than a cooldown and the allowed skew in the future, since it came from a wrong clock.
    /// </summary>
    private static long Left(long touchedMs, long cooldownMs, long nowMs) =>
        touchedMs == 0 || touchedMs - nowMs > Math.Max(cooldownMs, MaxSkewMs) ? 0 : Math.Clamp(touchedMs + cooldownMs - nowMs, 0, cooldownMs);
}
