using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>The replicated state of a scaling group. Immutable.</summary>
/// <param name="Configuration">The group's name, size limits and cooldown.</param>
/// <param name="Launch">The launch configuration, as JSON from the tenant.</param>
/// <param name="Secret">The key from which webhook capabilities are derived.</param>
public sealed record GroupState(GroupConfiguration Configuration, ReadOnlyMemory<byte> Launch, ReadOnlyMemory<byte> Secret)
{
    /// <summary>The creation time in Unix milliseconds.</summary>
    public long CreatedMs { get; init; }

    /// <summary>Increases each time the launch configuration changes. A server keeps the version that it was created with.</summary>
    public long LaunchVersion { get; init; } = 1;

    /// <summary>The policies, oldest first.</summary>
    public IReadOnlyList<ScalingPolicy> Policies { get; init; } = [];

    /// <summary>The desired number of servers.</summary>
    public int Desired { get; init; }

    /// <summary>The time of the last scaling action in Unix milliseconds, or 0 if there was none. The cooldown starts from it.</summary>
    public long TouchedMs { get; init; }

    /// <summary>Whether scaling and convergence are suspended.</summary>
    public bool IsPaused { get; init; }

    /// <summary>The group's status.</summary>
    public GroupStatus Status { get; init; }

    /// <summary>The errors that prevent convergence.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>Increases with each change that may require convergence.</summary>
    public long DirtyVersion { get; init; }

    /// <summary>The last dirty version that was converged.</summary>
    public long CleanVersion { get; init; }

    /// <summary>The highest fencing token that the group has seen.</summary>
    public long Fence { get; init; }

    /// <summary>The servers, as last reported.</summary>
    public ServerSet Servers { get; init; } = ServerSet.Empty;

    /// <summary>The servers that are in service and not marked for removal.</summary>
    public IEnumerable<GroupServer> Active => Servers.Items.Where(server => server is { Phase: ServerPhase.Active, Doom: ServerDoom.None });

    /// <summary>The group's recent events.</summary>
    public ActivityHistory History { get; init; } = ActivityHistory.Empty;

    /// <summary>The idempotency records stored in the group's state.</summary>
    public RememberedKeys Keys { get; init; } = RememberedKeys.Empty;

    /// <summary>
    /// Whether the group has changes that are not yet converged. A change during a round raises <see cref="DirtyVersion"/>, so the group
    /// stays dirty when that round ends.
    /// </summary>
    public bool IsDirty => DirtyVersion > CleanVersion;

    /// <summary>Whether the group is dirty and not paused.</summary>
    public bool NeedsConvergence => IsDirty && !IsPaused;

    internal AddedFields Added { get; init; }

    internal RequestTotals Totals { get; init; }

    /// <summary>A copy of the request ledger. Store a changed one with <see cref="With(RequestLedger)"/>.</summary>
    internal RequestLedger Ledger => RequestLedger.Decode(Keys.Ledger);

    /// <summary>Builds the initial state from a create command.</summary>
    public static GroupState Of(GroupCommand.Create create) => new(create.Configuration, create.Launch, create.Secret)
    {
        CreatedMs = create.Stamp.NowMs,
        Desired = create.Configuration.MinEntities,
        Policies = ScalingPolicy.Of(create.Policies, create.Stamp),
    };

    /// <summary>Returns the policy with this ID, or null.</summary>
    public ScalingPolicy? Policy(Guid id) => Policies.FirstOrDefault(policy => policy.Id == id);

    internal GroupState Dirtied() => this with { DirtyVersion = DirtyVersion + 1 };

    internal ScheduleLog ScheduleOf(ScalingPolicy policy) => ScheduleLogEncoding.Read(Keys, policy);

    /// <summary>Replaces the logs of all versions of the policy.</summary>
    internal GroupState With(ScalingPolicy policy, ScheduleLog log) => this with { Keys = ScheduleLogEncoding.Write(Keys, policy, log) };

    internal GroupState With(RequestLedger ledger) => this with { Keys = Keys.WithLedger(ledger.Encode()) };

    /// <summary>
    /// Drops the expired records. The skipped runs of a current policy never expire, because a clock can stay ahead for any length of
    /// time. Its start does expire. Otherwise a clock that is wrongly far behind would restart every schedule.
    /// </summary>
    internal GroupState WithoutExpired(long nowMs) =>
        this with { Keys = Keys.Since(nowMs, isNeeded: key => ScheduleLogEncoding.IsSkippedRuns(key, Policy(key.Key))) };

    /// <summary>Replaces the policy that has the same ID.</summary>
    internal GroupState With(ScalingPolicy policy) =>
        this with { Policies = [.. Policies.Select(old => old.Id == policy.Id ? policy : old)] };
}

/// <summary>The status of a group.</summary>
public enum GroupStatus : byte
{
    /// <summary>The group has converged or is converging.</summary>
    Active,

    /// <summary>The group cannot converge. See <see cref="GroupState.Errors"/>.</summary>
    Error,

    /// <summary>The group will be removed once its servers are deleted.</summary>
    Deleting,
}
