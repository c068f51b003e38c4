using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// The typed client of the scaling groups, for actors and hosted services of this process. A decision is on the disks of a majority before it
/// is answered; the group's owner is woken then.
/// </summary>
public sealed class ScalingGroups
{
    private ScaleKeyGuard? _guard;

    /// <summary>Creates a client.</summary>
    /// <param name="consensus">The replicated state machines.</param>
    /// <param name="convergence">Wakes the groups' owners.</param>
    /// <param name="time">Stamps commands.</param>
    /// <param name="effects">Remembers what a name resolved to under an idempotency key. If null, a retry resolves it again.</param>
    public ScalingGroups(IConsensus consensus, IConvergence convergence, TimeProvider time, NamedEffects? effects)
        : this(new GroupStore(consensus, convergence, time, effects, waivesCooldowns: () => false), guard: null)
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

    internal bool HasGuard => _guard is not null;

    /// <summary>Creates a group with as many servers desired as its minimum. The same key again names the group that was created with it.</summary>
    /// <param name="tenant">Whose group.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="configuration">How many servers it may have.</param>
    /// <param name="launch">How its servers are made, JSON.</param>
    /// <param name="policies">Its policies.</param>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    public Task<GroupAnswer> CreateAsync(
        string tenant, string? key, GroupConfiguration configuration, ReadOnlyMemory<byte> launch, IReadOnlyList<PolicyDraft> policies) =>
        Store.Creator.CreateAsync(tenant, key, configuration, launch, policies);

    /// <summary>Adds webhooks to a policy, each reachable by its capability from the first moment.</summary>
    /// <param name="tenant">Whose group.</param>
    /// <param name="groupId">The group.</param>
    /// <param name="policyId">The policy.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="webhooks">The webhooks.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<GroupAnswer> AddWebhooksAsync(string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks) =>
        Store.Webhooks.AddAsync(tenant, groupId, policyId, key, webhooks);

    /// <summary>Executes the policy of a webhook for somebody who has its capability; null where there is no such webhook.</summary>
    /// <param name="capability">The capability.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="metric">The value of the policy's metric; not a number where none was given.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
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

    /// <summary>Has something decided about a group, and wakes its owner where something may have changed.</summary>
    /// <param name="group">The group, <c>TENANT/GROUP</c>.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="command">What to decide, with a stamp.</param>
    /// <exception cref="FormatException">The name is not one of a group.</exception>
    public Task<GroupAnswer> DecideAsync(string group, string? key, Func<CommandStamp, GroupCommand> command) =>
        Store.Writes.OnceAsync(group, key, async () =>
            key is not null && _guard is not null && command(default) is GroupCommand.Scale scale
            && await _guard(group, key, scale) is { } answerOfRequest
                ? answerOfRequest
                : await Store.Writes.DecideAsync(group, key, command));

    /// <summary>Reads a group; null where there is none.</summary>
    /// <param name="group">The group, <c>TENANT/GROUP</c>.</param>
    /// <exception cref="FormatException">The name is not one of a group.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<GroupState?> ReadAsync(string group) => Store.Reads.ReadAsync(group);

    /// <summary>A tenant's groups, <c>TENANT/GROUP</c>, in the order of their creation.</summary>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(string tenant) =>
        [.. (await Store.Reads.ListTenantAsync(tenant)).Select(group => $"{tenant}/{group.Id}")];

    /// <summary>The groups of all tenants.</summary>
    internal Task<List<string>> ListAllAsync() => Store.Reads.ListAllAsync(ScalingGroupStateMachine.KindName);

    /// <inheritdoc cref="GroupReads.NameOfAsync"/>
    internal Task<string> NameOfAsync(string group) => Store.Reads.NameOfAsync(group);

    /// <summary>The group that is meant, <c>TENANT/ID</c>; null where there is none.</summary>
    /// <param name="group">
    /// <c>TENANT/ID</c>, <c>TENANT/NAME</c>, a name of the tenant <see cref="GroupNames.UsualTenant"/>, or an ID or a name that only one group of all tenants has.
    /// </param>
    /// <exception cref="AmbiguousNameException">Several groups are called so.</exception>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<string?> FindAsync(string group) => Store.Finder.FindAsync(group);

    /// <summary>Whom a change is for. With a key that has come with these names before, those whom they meant then, whatever has become of them.</summary>
    /// <param name="group">A group, as <see cref="FindAsync"/> takes it.</param>
    /// <param name="policy">The ID or the name of a policy of it; null for none.</param>
    /// <param name="webhook">The ID or the name of a webhook of that; null for none.</param>
    /// <param name="key">The idempotency key of the change; null for none.</param>
    /// <exception cref="AmbiguousNameException">Several are called so.</exception>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered, or there is no room for a new key.</exception>
    public Task<Addressee> AddresseeAsync(string group, string? policy, string? webhook, string? key) =>
        Store.Addressees.FindAsync(group, policy, webhook, key);

    /// <summary>Whether a request comes before a moment that it names. With a key, whether it did when it first came.</summary>
    /// <param name="tenant">Whose request.</param>
    /// <param name="moment">The moment.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered, or there is no room for a new key.</exception>
    public Task<bool> ComesBeforeAsync(string tenant, DateTimeOffset moment, string? key) => Store.ComesBeforeAsync(tenant, moment, key);

    /// <summary>Groups of all tenants by name, as this node knows them: some may have changed since.</summary>
    /// <param name="limit">At most so many.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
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

    /// <summary>Only for the public constructors of <see cref="GroupEffectStore"/>, which promise to guard an existing client.</summary>
    internal void AddGuard(ScaleKeyGuard guard) => _guard = guard;
}
