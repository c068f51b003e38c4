namespace ActorDist.Autoscale.Groups;

/// <summary>A scaling policy of a group.</summary>
/// <param name="Id">The policy ID.</param>
/// <param name="Draft">The user-defined settings.</param>
/// <param name="Version">Increases with every update. Scheduled runs of older versions are rejected.</param>
/// <param name="Webhooks">The webhooks that execute the policy.</param>
public sealed record ScalingPolicy(Guid Id, PolicyDraft Draft, long Version, IReadOnlyList<Webhook> Webhooks)
{
    /// <summary>The time of the last execution in Unix milliseconds, or 0 if there was none.</summary>
    public long TouchedMs { get; init; }

    /// <summary>
    /// The schedule's progress in Unix milliseconds. Runs up to this time have fired, were skipped, or predate the policy.
    /// </summary>
    public long OccurrenceMs { get; init; }

    /// <summary>Creates policies from drafts, with IDs derived from the request ID.</summary>
    public static IReadOnlyList<ScalingPolicy> Of(IEnumerable<PolicyDraft> drafts, CommandStamp request) =>
    [
        .. drafts.Select((draft, i) =>
            new ScalingPolicy(DerivedId.Of(request.RequestId, i), draft, Version: 1, []) { OccurrenceMs = StartOf(draft, request.NowMs) }),
    ];

    /// <summary>
    /// The initial schedule progress. A retried request can store a one-time schedule after its due time, and that run must still fire.
    /// </summary>
    internal static long StartOf(PolicyDraft draft, long nowMs) =>
        draft.Schedule?.AtMs is > 0 and { } atMs ? Math.Min(nowMs, atMs - 1) : nowMs;
}

/// <summary>A policy's trigger. Any policy can also be executed directly.</summary>
public enum PolicyType : byte
{
    /// <summary>The policy runs when one of its webhook URLs is called.</summary>
    Webhook,

    /// <summary>The policy runs on a schedule.</summary>
    Schedule,
}

/// <summary>The user-defined part of a policy.</summary>
/// <param name="Name">The display name.</param>
/// <param name="CooldownMs">The minimum time between two executions of the policy.</param>
/// <param name="Type">The trigger.</param>
/// <param name="Adjustment">The change to the desired size.</param>
/// <param name="Schedule">The schedule, for <see cref="PolicyType.Schedule"/>.</param>
public sealed record PolicyDraft(string Name, long CooldownMs, PolicyType Type, Adjustment Adjustment, PolicySchedule? Schedule);

/// <summary>A one-time or recurring schedule.</summary>
/// <param name="AtMs">The time of a one-time run, in Unix milliseconds.</param>
/// <param name="Cron">A five-field cron expression in UTC, for recurring runs.</param>
public sealed record PolicySchedule(long? AtMs, string? Cron);

/// <summary>A URL that executes a policy without further credentials. <see cref="WebhookCapability.Of"/> derives its secret.</summary>
/// <param name="Id">The webhook ID.</param>
/// <param name="Name">The display name.</param>
/// <param name="Metadata">User-defined key-value pairs.</param>
public sealed record Webhook(Guid Id, string Name, IReadOnlyList<KeyValuePair<string, string>> Metadata)
{
    /// <summary>Creates webhooks from drafts, with IDs derived from the request ID.</summary>
    public static IReadOnlyList<Webhook> Of(IEnumerable<WebhookDraft> drafts, Guid requestId) =>
        [.. drafts.Select((draft, i) => new Webhook(DerivedId.Of(requestId, i), draft.Name, draft.Metadata))];
}
