namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Executes policies and scaling requests. A cooldown rejection or a no-op still marks the group dirty, so it triggers reconciliation (as
/// in Otter's <c>test_error_skips_cannotexecutepolicy</c>).
/// </summary>
internal static class ExecutionDecisions
{
    public static GroupDecision Execute(GroupState group, GroupCommand.Execute execute) => group.Policy(execute.PolicyId) is { } policy
        ? Execute(group, policy, execute.Stamp, execute.Metric, ActivityKind.PolicyExecuted, policy.Id)
        : GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group);

    public static GroupDecision Execute(GroupState group, GroupCommand.ExecuteWebhook execute)
    {
        if (PolicyDecisions.Find(group, execute.PolicyId, execute.WebhookId, out var policy) is { } missing)
            return missing;
        return WebhookCapability.IsOf(group.Secret.Span, execute.WebhookId, execute.CapabilityHash.Span)
            ? Execute(group, policy!, execute.Stamp, execute.Metric, ActivityKind.WebhookExecuted, execute.WebhookId)
            : GroupDecision.Refused(GroupOutcome.NoSuchWebhook, group);
    }

    public static GroupDecision Scale(GroupState group, GroupCommand.Scale scale)
    {
        if (scale.ExpectedName is { } name && !string.Equals(name, group.Configuration.Name, StringComparison.Ordinal))
            return GroupDecision.Refused(GroupOutcome.NoSuchGroup, group);
        var cooldownLeftMs = DesiredCapacity.CooldownLeftMs(group, scale.Stamp.NowMs);
        var (outcome, desired) = Weigh(group, new Adjustment.Change(scale.Change), cooldownLeftMs, double.NaN);
        var from = group.Desired;
        if (outcome == GroupOutcome.Done)
            group = group with { Desired = desired, TouchedMs = scale.Stamp.NowMs };
        var isApplied = outcome is GroupOutcome.Done or GroupOutcome.NoChange;
        if (isApplied)
            group = group with { Totals = group.Totals.After(scale, group.DirtyVersion + 1) };
        var isLimited = isApplied && desired - from != scale.Change;
        if (!isLimited)
            return Logged(group, scale.Stamp, ActivityKind.ScaleAsked, from, outcome, Guid.Empty);
        var limit = scale.Change > 0 ? "maximum" : "minimum";
        var detail = $"limited by the {limit} of {desired}: {desired - from:+0;-0;0} of {scale.Change:+0;-0} applied";
        return Logged(group, scale.Stamp, ActivityKind.ScaleAsked, from, outcome, scale.Stamp.Key, detail);
    }

    /// <summary>Fires a scheduled run. The run is consumed even if the policy is rejected.</summary>
    public static GroupDecision Fire(GroupState group, GroupCommand.FireSchedule fire)
    {
        if (group.Policy(fire.PolicyId) is not { Draft.Type: PolicyType.Schedule } policy || policy.Version != fire.Version)
            return GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group);
        if (fire.SkipNote is { } note)
            return Skip(group, policy, fire, note);
        var atMs = fire.OccurrenceMs;
        if (atMs > policy.OccurrenceMs)
            policy = policy with { OccurrenceMs = atMs };
        else if (SkippedRuns.Of(group, policy).ToList() is var skipped && skipped.Exists(runs => runs.Contains(atMs)))
            group = SkippedRuns.Store(group, policy, skipped.Select(runs => runs.Contains(atMs) ? runs with { AfterMs = atMs } : runs));
        else
            return GroupDecision.Refused(GroupOutcome.AlreadyFired, group);
        return Execute(group.With(policy), policy, fire.Stamp, double.NaN, ActivityKind.ScheduleFired, policy.Id, atMs);
    }

    /// <summary>Advances a schedule without firing it, or rewinds a start time that lies in the future.</summary>
    private static GroupDecision Skip(GroupState group, ScalingPolicy policy, GroupCommand.FireSchedule skip, string note)
    {
        var toMs = skip.OccurrenceMs;
        var startMs = SkippedRuns.StartOf(group, policy);
        if (toMs > policy.OccurrenceMs)
            group = SkippedRuns.Store(group, policy, [.. SkippedRuns.Of(group, policy), new(policy.OccurrenceMs, toMs)]);
        else if (startMs > skip.Stamp.NowMs + DesiredCapacity.MaxSkewMs)
            group = SkippedRuns.Restart(group, policy, toMs);
        else
            return GroupDecision.Refused(GroupOutcome.AlreadyFired, group);
        return GroupDecision.Done(group.With(policy with { OccurrenceMs = Math.Max(toMs, policy.OccurrenceMs) })
            .Logged(skip.Stamp, ActivityKind.ScheduleFired, group.Desired, GroupOutcome.Superseded, policy.Id, note));
    }

    /// <summary>Computes the outcome and the desired size that executing a policy would produce, without changing the group.</summary>
    public static (GroupOutcome Outcome, int Desired) Weigh(GroupState group, ScalingPolicy policy, long nowMs, double metric) =>
        Weigh(group, policy.Draft.Adjustment, DesiredCapacity.CooldownLeftMs(group, policy, nowMs), metric);

    private static (GroupOutcome Outcome, int Desired) Weigh(GroupState group, Adjustment adjustment, long cooldownLeftMs, double metric)
    {
        if (group.IsPaused)
            return (GroupOutcome.Paused, group.Desired);
        if (adjustment.NeedsMetric && !double.IsFinite(metric))
            return (GroupOutcome.MetricMissing, group.Desired);
        if (cooldownLeftMs > 0)
            return (GroupOutcome.CooldownNotMet, group.Desired);
        var desired = DesiredCapacity.After(group, adjustment, metric);
        return (desired == group.Desired ? GroupOutcome.NoChange : GroupOutcome.Done, desired);
    }

    /// <summary>Cooldowns use a scheduled run's due time, so that a late run has the same result as one that is on time.</summary>
    private static GroupDecision Execute(
        GroupState group, ScalingPolicy policy, in CommandStamp stamp, double metric, ActivityKind kind, Guid subject, long? dueMs = null)
    {
        var atMs = dueMs ?? stamp.NowMs;
        var (outcome, desired) = Weigh(group, policy, atMs, metric);
        var from = group.Desired;
        if (outcome == GroupOutcome.Done)
        {
            // A late run must not shorten the cooldown of a change that overtook it.
            var touchedMs = group.TouchedMs <= stamp.NowMs ? Math.Max(group.TouchedMs, atMs) : atMs;
            group = group.With(policy with { TouchedMs = atMs }) with { Desired = desired, TouchedMs = touchedMs };
        }

        return Logged(group, stamp, kind, from, outcome, subject);
    }

    private static GroupDecision Logged(
        GroupState group, in CommandStamp stamp, ActivityKind kind, int from, GroupOutcome outcome, Guid subject, string detail = "")
    {
        if (outcome is GroupOutcome.Done or GroupOutcome.NoChange or GroupOutcome.CooldownNotMet)
            group = group.Dirtied();
        return new GroupDecision(outcome, group.Logged(stamp, kind, from, outcome, subject, detail));
    }
}
