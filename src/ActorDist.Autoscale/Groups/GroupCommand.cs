using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>A command on a scaling group, serialized by <see cref="GroupCommandEncoding"/>.</summary>
/// <param name="Stamp">The command's time and identity.</param>
public abstract record GroupCommand(CommandStamp Stamp)
{
    /// <summary>
    /// Whether retries are deduplicated by idempotency key. Convergence commands are safe to repeat, so they do not use up space for keys.
    /// </summary>
    public virtual bool IsKeyed => true;

    /// <summary>Reads the group. The reply is its encoded state.</summary>
    public sealed record Get() : GroupCommand(default(CommandStamp));

    /// <summary>Creates the group at its minimum size.</summary>
    public sealed record Create(
        CommandStamp Stamp,
        ReadOnlyMemory<byte> Secret,
        GroupConfiguration Configuration,
        ReadOnlyMemory<byte> Launch,
        IReadOnlyList<PolicyDraft> Policies) : GroupCommand(Stamp);

    /// <summary>
    /// Deletes the group. If it has servers or a desired size above 0, <c>Force</c> is required and the servers are deleted first.
    /// </summary>
    public sealed record Delete(CommandStamp Stamp, bool Force) : GroupCommand(Stamp);

    /// <summary>Replaces the configuration, and immediately clamps the desired size to the new limits.</summary>
    public sealed record Configure(CommandStamp Stamp, GroupConfiguration Configuration) : GroupCommand(Stamp)
    {
        internal AddedFields Added { get; init; }
    }

    /// <summary>Sets the desired size to the running servers, and widens the limits to include it.</summary>
    internal sealed record Adopt(CommandStamp Stamp, int Servers) : GroupCommand(Stamp);

    /// <summary>Replaces the launch configuration. Existing servers are not affected.</summary>
    public sealed record SetLaunch(CommandStamp Stamp, ReadOnlyMemory<byte> Launch) : GroupCommand(Stamp);

    /// <summary>Adds policies atomically. Their IDs are derived from the request ID.</summary>
    public sealed record AddPolicies(CommandStamp Stamp, IReadOnlyList<PolicyDraft> Policies) : GroupCommand(Stamp);

    /// <summary>Replaces a policy and increments its version. The type cannot change.</summary>
    public sealed record PutPolicy(CommandStamp Stamp, Guid PolicyId, PolicyDraft Policy) : GroupCommand(Stamp);

    /// <summary>Deletes a policy and its webhooks.</summary>
    public sealed record DeletePolicy(CommandStamp Stamp, Guid PolicyId) : GroupCommand(Stamp);

    /// <summary>Adds webhooks to a policy atomically. Their IDs are derived from the request ID.</summary>
    public sealed record AddWebhooks(CommandStamp Stamp, Guid PolicyId, IReadOnlyList<WebhookDraft> Webhooks) : GroupCommand(Stamp);

    /// <summary>Replaces a webhook's name and metadata. The URL does not change.</summary>
    public sealed record PutWebhook(CommandStamp Stamp, Guid PolicyId, Guid WebhookId, WebhookDraft Webhook) : GroupCommand(Stamp);

    /// <summary>Deletes a webhook.</summary>
    public sealed record DeleteWebhook(CommandStamp Stamp, Guid PolicyId, Guid WebhookId) : GroupCommand(Stamp);

    /// <summary>Executes a policy. <c>Metric</c> is NaN if no value was given.</summary>
    public sealed record Execute(CommandStamp Stamp, Guid PolicyId, double Metric) : GroupCommand(Stamp);

    /// <summary>Changes the desired size directly, subject to the group's cooldown.</summary>
    /// <param name="Stamp">The command's time and identity. The scaling request's ID is the idempotency key.</param>
    /// <param name="Change">The number of servers to add, or to remove if negative. Must not be 0.</param>
    public sealed record Scale(CommandStamp Stamp, int Change) : GroupCommand(Stamp)
    {
        /// <summary>If set, a group with another name answers <see cref="GroupOutcome.NoSuchGroup"/>.</summary>
        internal string? ExpectedName { get; init; }

        /// <summary>The sequence of the request's claim, which a <see cref="ScaleBatch"/> carries. Null without a claim.</summary>
        internal long? Sequence { get; init; }
    }

    /// <summary>Completes the group's <see cref="RequestTotals"/> with the sum of the requests in their gap.</summary>
    internal sealed record FillTotals(CommandStamp Stamp, TotalsGap Gap, GapSum Sum) : GroupCommand(Stamp)
    {
        /// <inheritdoc />
        public override bool IsKeyed => false;
    }

    /// <summary>Executes a policy through one of its webhooks.</summary>
    /// <param name="Stamp">The command's time and identity.</param>
    /// <param name="PolicyId">The policy.</param>
    /// <param name="WebhookId">The webhook.</param>
    /// <param name="CapabilityHash">The SHA-256 hash of the capability that the caller presented.</param>
    /// <param name="Metric">The metric value, or NaN if none was given.</param>
    public sealed record ExecuteWebhook(
        CommandStamp Stamp, Guid PolicyId, Guid WebhookId, ReadOnlyMemory<byte> CapabilityHash, double Metric) : GroupCommand(Stamp);

    /// <summary>Executes one run of a scheduled policy. A run that has already fired is rejected.</summary>
    /// <param name="Stamp">The command's time and identity.</param>
    /// <param name="PolicyId">The policy.</param>
    /// <param name="Version">The policy version that the run was computed from.</param>
    /// <param name="OccurrenceMs">The run's due time in Unix milliseconds.</param>
    public sealed record FireSchedule(CommandStamp Stamp, Guid PolicyId, long Version, long OccurrenceMs) : GroupCommand(Stamp)
    {
        /// <summary>
        /// If set, the runs up to <see cref="OccurrenceMs"/> are skipped, and this note goes into the history.
        /// </summary>
        internal string? SkipNote { get; init; }

        /// <inheritdoc />
        public override bool IsKeyed => false;
    }

    /// <summary>Suspends scaling and convergence. Idempotent.</summary>
    public sealed record Pause(CommandStamp Stamp) : GroupCommand(Stamp);

    /// <summary>Resumes scaling and convergence. Idempotent.</summary>
    public sealed record Resume(CommandStamp Stamp) : GroupCommand(Stamp);

    /// <summary>Marks the group dirty, so that it is converged.</summary>
    public sealed record Converge(CommandStamp Stamp) : GroupCommand(Stamp);

    /// <summary>Removes a server from the group.</summary>
    /// <param name="Stamp">The command's time and identity.</param>
    /// <param name="ServerId">The server.</param>
    /// <param name="Replace">True to create a replacement, false to decrement the desired size.</param>
    /// <param name="Purge">True to delete the server, false to leave it running outside the group.</param>
    public sealed record RemoveServer(CommandStamp Stamp, string ServerId, bool Replace, bool Purge) : GroupCommand(Stamp);

    /// <summary>Atomically sets or clears scale-in protection for the given servers.</summary>
    public sealed record Protect(CommandStamp Stamp, IReadOnlyList<string> ServerIds, bool IsProtected) : GroupCommand(Stamp);

    /// <summary>
    /// Makes the caller the group's owner. The fencing token must be exactly one above the group's current token, so no two owners share
    /// one.
    /// </summary>
    public sealed record Claim(CommandStamp Stamp, long Fence) : GroupCommand(Stamp)
    {
        /// <inheritdoc />
        public override bool IsKeyed => false;
    }

    /// <summary>Records the servers that a converger found in the cloud. Known servers keep their protection and removal flags.</summary>
    /// <param name="Stamp">The command's time and identity.</param>
    /// <param name="Fence">The converger's fencing token.</param>
    /// <param name="DirtyVersion">The dirty version that the converger read before listing the servers.</param>
    /// <param name="Servers">All servers of the group.</param>
    /// <param name="Errors">The errors that prevent convergence, if any.</param>
    public sealed record ReportServers(
        CommandStamp Stamp, long Fence, long DirtyVersion, ServerSet Servers, IReadOnlyList<string> Errors) : GroupCommand(Stamp)
    {
        /// <inheritdoc />
        public override bool IsKeyed => false;
    }

    /// <summary>
    /// Marks servers for deletion before any delete call is made. Rejected if the dirty version has changed or fewer servers than desired
    /// would remain.
    /// </summary>
    public sealed record RecordVictims(CommandStamp Stamp, long Fence, long DirtyVersion, IReadOnlyList<string> ServerIds) : GroupCommand(Stamp)
    {
        /// <summary>Skips the version check, which a group that changes continuously would never pass. The other checks apply.</summary>
        internal const long AnyVersion = long.MaxValue;

        /// <inheritdoc />
        public override bool IsKeyed => false;
    }

    /// <summary>
    /// Marks the group as converged, unless its dirty version changed during the round. If the group is being deleted and has no servers
    /// left, this completes the deletion.
    /// </summary>
    public sealed record ClearDirty(CommandStamp Stamp, long Fence, long DirtyVersion) : GroupCommand(Stamp)
    {
        /// <inheritdoc />
        public override bool IsKeyed => false;
    }
}

/// <summary>The user-defined part of a webhook.</summary>
/// <param name="Name">The display name.</param>
/// <param name="Metadata">User-defined key-value pairs.</param>
public sealed record WebhookDraft(string Name, IReadOnlyList<KeyValuePair<string, string>> Metadata);
