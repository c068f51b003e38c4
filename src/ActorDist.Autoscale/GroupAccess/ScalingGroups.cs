using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>
/// The in-process client for scaling groups. A change is durable on a majority of replicas before it is acknowledged. The client then wakes
/// the group's owner.
/// </summary>
internal sealed class ScalingGroups
{
    private readonly ScaleKeyGuard? _guard;

    /// <summary>Creates a client.</summary>
    /// <param name="consensus">The replicated state machines.</param>
    /// <param name="convergence">Wakes the groups' owners.</param>
    /// <param name="time">Stamps commands.</param>
    /// <param name="effects">Remembers what a name resolved to under an idempotency key. If null, a retry resolves it again.</param>
    public ScalingGroups(IConsensus consensus, IConvergence convergence, TimeProvider time, NamedEffects? effects)
        : this(new GroupStore(consensus, convergence, time, effects), guard: null)
    {
    }

    /// <summary>Creates a client that resolves names again on each retry.</summary>
    public ScalingGroups(IConsensus consensus, IConvergence convergence, TimeProvider time)
        : this(consensus, convergence, time, effects: null)
    {
    }

    internal ScalingGroups(GroupStore store, ScaleKeyGuard? guard) => (Store, _guard) = (store, guard);

    /// <summary>Runs before a scale command with an idempotency key. A non-null answer replaces the command.</summary>
    internal delegate Task<GroupAnswer?> ScaleKeyGuard(string group, string key, GroupCommand.Scale command);

    /// <summary>Resolves the group names in scaling requests.</summary>
    public GroupNames Names => Store.Names;

    internal GroupStore Store { get; }

    /// <summary>Lets an empty group be deleted at once. Without it, the group's owner settles the ledger and ends the deletion.</summary>
    internal ILedgerSettlement? Settlement { get; init; }

    /// <summary>Creates a group at its minimum size. A retry with the same key returns the original group.</summary>
    /// <param name="tenant">The tenant that owns the group.</param>
    /// <param name="key">The optional idempotency key.</param>
    /// <param name="configuration">The group's name, size limits and cooldown.</param>
    /// <param name="launch">The launch configuration as JSON.</param>
    /// <param name="policies">The initial policies.</param>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    public Task<GroupAnswer> CreateAsync(
        string tenant, string? key, GroupConfiguration configuration, ReadOnlyMemory<byte> launch, IReadOnlyList<PolicyDraft> policies) =>
        Store.Creator.CreateAsync(tenant, key, configuration, launch, policies);

    /// <summary>Adds webhooks to a policy, under an optional idempotency key. Their URLs work immediately.</summary>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public Task<GroupAnswer> AddWebhooksAsync(string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks) =>
        Store.Webhooks.AddAsync(tenant, groupId, policyId, key, webhooks);

    /// <summary>Executes a webhook's policy. Returns null if the capability is unknown.</summary>
    /// <param name="capability">The secret from the webhook's URL.</param>
    /// <param name="key">The optional idempotency key.</param>
    /// <param name="metric">The metric value, or NaN if none was given.</param>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public async Task<GroupAnswer?> ExecuteWebhookAsync(ReadOnlyMemory<byte> capability, string? key, double metric)
    {
        var hash = WebhookCapability.HashOf(capability.Span);
        if (await Store.Webhooks.FindAsync(hash) is not { } place)
            return null;
        return await DecideAsync(
            $"{place.Tenant}/{place.GroupId}",
            key,
            stamp => new GroupCommand.ExecuteWebhook(stamp, place.PolicyId, place.WebhookId, hash, metric));
    }

    /// <summary>Executes a command on a group, and wakes the owner if the group may have changed.</summary>
    /// <param name="group">The group, as <c>TENANT/ID</c>.</param>
    /// <param name="key">The optional idempotency key.</param>
    /// <param name="command">Builds the command from a stamp. It is called more than once.</param>
    /// <exception cref="FormatException">The group identifier is malformed.</exception>
    public Task<GroupAnswer> DecideAsync(string group, string? key, Func<CommandStamp, GroupCommand> command) =>
        Store.Writes.OnceAsync(
            group,
            key,
            async () => await PrepareAsync(group, key, command(default)) ?? await Store.Writes.DecideAsync(group, key, command));

    /// <summary>Reads a group. Returns null if it does not exist.</summary>
    /// <param name="group">The group, as <c>TENANT/ID</c>.</param>
    /// <exception cref="FormatException">The group identifier is malformed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public Task<GroupState?> ReadAsync(string group) => Store.Reads.ReadAsync(group);

    /// <summary>Lists a tenant's groups as <c>TENANT/ID</c>, oldest first.</summary>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(string tenant) =>
        [.. (await Store.Reads.ListTenantAsync(tenant)).Select(group => $"{tenant}/{group.Id}")];

    /// <summary>The groups of all tenants.</summary>
    internal Task<List<string>> ListAllAsync() => Store.Reads.ListAllAsync(ScalingGroupStateMachine.KindName);

    /// <inheritdoc cref="GroupReads.NameOfAsync"/>
    internal Task<string> NameOfAsync(string group) => Store.Reads.NameOfAsync(group);

    /// <summary>Resolves a group reference to <c>TENANT/ID</c>. Returns null if no group matches.</summary>
    /// <param name="group"><c>TENANT/ID</c>, <c>TENANT/NAME</c>, a name in <see cref="GroupNames.UsualTenant"/>, or an ID or name that is
    /// unique across tenants.</param>
    /// <exception cref="AmbiguousNameException">Several groups have the name.</exception>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public Task<string?> FindAsync(string group) => Store.Finder.FindAsync(group);

    /// <summary>
    /// Resolves the target of a change to IDs. A retry with the same key and names gets the original IDs, even after a rename or deletion.
    /// </summary>
    /// <param name="group">A group reference, as for <see cref="FindAsync"/>.</param>
    /// <param name="policy">The optional ID or name of one of the group's policies.</param>
    /// <param name="webhook">The optional ID or name of one of the policy's webhooks.</param>
    /// <param name="key">The optional idempotency key.</param>
    /// <exception cref="AmbiguousNameException">A name matches several items.</exception>
    /// <exception cref="FormatException">The tenant name is invalid.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum responded, or the idempotency store is full.</exception>
    public Task<Addressee> AddresseeAsync(string group, string? policy, string? webhook, string? key) =>
        Store.Addressees.FindAsync(group, policy, webhook, key);

    /// <summary>
    /// Checks whether a request arrived before the given time. A retry with the same idempotency key gets the original result.
    /// </summary>
    /// <exception cref="QuorumUnavailableException">No quorum responded, or the idempotency store is full.</exception>
    public Task<bool> ComesBeforeAsync(string tenant, DateTimeOffset moment, string? key) => Store.ComesBeforeAsync(tenant, moment, key);

    /// <summary>Lists the groups of all tenants in key order. Their states come from the local replica and may be stale.</summary>
    /// <param name="limit">The maximum number of groups.</param>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    public async Task<IReadOnlyList<KeyValuePair<string, GroupState>>> SurveyAsync(int limit)
    {
        var groups = new List<KeyValuePair<string, GroupState>>();
        for (var after = ""; groups.Count < limit && await Store.Reads.ListAsync(after, limit - groups.Count) is [.., var last] page; after = last)
        {
            foreach (var group in page)
            {
                if (await Store.Reads.PeekAsync(group) is { } state)
                    groups.Add(new(group, state));
            }
        }

        return groups;
    }

    /// <summary>Does what scaling requests require before a command. Returns null if the command may then be sent.</summary>
    private async Task<GroupAnswer?> PrepareAsync(string group, string? key, GroupCommand command)
    {
        if (command is GroupCommand.Scale scale && key is not null && _guard is not null)
            return await _guard(group, key, scale);
        if (command is not GroupCommand.Delete || Settlement is null)
            return null;

        try
        {
            await Settlement.SettleAsync(group);
            return null;
        }
        catch (QuorumUnavailableException e)
        {
            // An earlier call with the same key may have deleted the group.
            return new GroupAnswer(group, key is null ? OutcomeKind.Failed : OutcomeKind.Unknown, null, e.Message);
        }
    }
}
