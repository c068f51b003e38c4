namespace ActorDist.Autoscale.Groups;

/// <summary>Adds, updates and deletes policies and webhooks.</summary>
internal static class PolicyDecisions
{
    public static GroupDecision Add(GroupState group, GroupCommand.AddPolicies add)
    {
        if (group.Policies.Count + add.Policies.Count > GroupLimits.MaxPolicies)
            return GroupDecision.Refused(GroupOutcome.TooManyPolicies, group);
        var added = ScalingPolicy.Of(add.Policies, add.Stamp);
        return GroupDecision.Done(SkippedRuns.Begin(group with { Policies = [.. group.Policies, .. added] }, added));
    }

    public static GroupDecision Put(GroupState group, GroupCommand.PutPolicy put)
    {
        if (group.Policy(put.PolicyId) is not { } policy)
            return GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group);
        var startMs = ScalingPolicy.StartOf(put.Policy, put.Stamp.NowMs);

        // A delayed edit must not repeat a run. Progress far in the future came from a wrong clock, and saving again resets it.
        if (put.Policy.Schedule == policy.Draft.Schedule && policy.OccurrenceMs <= put.Stamp.NowMs + DesiredCapacity.MaxSkewMs)
            startMs = Math.Max(startMs, policy.OccurrenceMs);
        var edited = policy with { Draft = put.Policy, Version = policy.Version + 1, OccurrenceMs = startMs };
        return policy.Draft.Type == put.Policy.Type
            ? GroupDecision.Done(SkippedRuns.Edit(group.With(edited), policy, edited))
            : GroupDecision.Refused(GroupOutcome.PolicyTypeFixed, group);
    }

    public static GroupDecision Delete(GroupState group, GroupCommand.DeletePolicy delete) => group.Policy(delete.PolicyId) is null
        ? GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group)
        : GroupDecision.Done(group with { Policies = [.. group.Policies.Where(policy => policy.Id != delete.PolicyId)] });

    public static GroupDecision Add(GroupState group, GroupCommand.AddWebhooks add)
    {
        if (group.Policy(add.PolicyId) is not { } policy)
            return GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group);
        if (policy.Webhooks.Count + add.Webhooks.Count > GroupLimits.MaxWebhooks)
            return GroupDecision.Refused(GroupOutcome.TooManyWebhooks, group);
        return GroupDecision.Done(group.With(policy with { Webhooks = [.. policy.Webhooks, .. Webhook.Of(add.Webhooks, add.Stamp.RequestId)] }));
    }

    public static GroupDecision Put(GroupState group, GroupCommand.PutWebhook put)
    {
        if (Find(group, put.PolicyId, put.WebhookId, out var policy) is { } missing)
            return missing;
        var webhook = new Webhook(put.WebhookId, put.Webhook.Name, put.Webhook.Metadata);
        return GroupDecision.Done(group.With(policy! with
        {
            Webhooks = [.. policy.Webhooks.Select(old => old.Id == put.WebhookId ? webhook : old)],
        }));
    }

    public static GroupDecision Delete(GroupState group, GroupCommand.DeleteWebhook delete) =>
        Find(group, delete.PolicyId, delete.WebhookId, out var policy) ?? GroupDecision.Done(group.With(policy! with
        {
            Webhooks = [.. policy.Webhooks.Where(webhook => webhook.Id != delete.WebhookId)],
        }));

    /// <summary>Returns a rejection if the policy or webhook does not exist, otherwise null.</summary>
    public static GroupDecision? Find(GroupState group, Guid policyId, Guid webhookId, out ScalingPolicy? policy)
    {
        policy = group.Policy(policyId);
        if (policy is null)
            return GroupDecision.Refused(GroupOutcome.NoSuchPolicy, group);
        return policy.Webhooks.Any(webhook => webhook.Id == webhookId)
            ? null
            : GroupDecision.Refused(GroupOutcome.NoSuchWebhook, group);
    }
}
