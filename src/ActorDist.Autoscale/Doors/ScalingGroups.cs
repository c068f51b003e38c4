using System.Collections.Concurrent;
using System.Security.Cryptography;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Autoscale.Webhooks;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// The typed client of the scaling groups, for actors and hosted services of this process. A decision is on the disks of a majority before it
/// is answered; the group's owner is woken then.
/// </summary>
/// <param name="consensus">The replicated state machines.</param>
/// <param name="convergence">Wakes the groups' owners.</param>
/// <param name="time">Stamps commands.</param>
/// <param name="effects">Remembers whom names meant under a key; null where they are looked up anew for each request.</param>
public sealed class ScalingGroups(IConsensus consensus, IConvergence convergence, TimeProvider time, NamedEffects? effects)
{
    private readonly GroupReads _reads = new(consensus);
    private readonly ConcurrentDictionary<(string Scope, string Key), byte> _deciding = new();
    private GroupNames? _names;

    /// <summary>One that looks names up anew for each request.</summary>
    public ScalingGroups(IConsensus consensus, IConvergence convergence, TimeProvider time)
        : this(consensus, convergence, time, effects: null)
    {
    }

    /// <summary>The groups that requests name.</summary>
    public GroupNames Names => LazyInitializer.EnsureInitialized(ref _names, () => new GroupNames(this, time));

    internal GroupFinder Finder { get; } = new(new GroupReads(consensus), time);

    internal IConvergence Convergence => convergence;

    /// <summary>Null in a process without scaling requests.</summary>
    internal RequestAnswers? Requests { get; set; }

    /// <summary>Whether every node accepts <see cref="GroupCommand.Scale.ExpectedName"/>.</summary>
    internal Func<bool> MayCheckNames { get; set; } = () => false;

    /// <inheritdoc cref="CommandStamp.WaivesCooldowns"/>
    internal Func<bool> WaivesCooldowns { get; set; } = () => false;

    /// <summary>Creates a group with as many servers desired as its minimum. The same key again names the group that was created with it.</summary>
    /// <param name="tenant">Whose group.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="configuration">How many servers it may have.</param>
    /// <param name="launch">How its servers are made, JSON.</param>
    /// <param name="policies">Its policies.</param>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    public Task<GroupAnswer> CreateAsync(
        string tenant, string? key, GroupConfiguration configuration, ReadOnlyMemory<byte> launch, IReadOnlyList<PolicyDraft> policies) =>
        OnceAsync(tenant, key, () => AddAndCreateAsync(tenant, key, configuration, launch, policies));

    /// <summary>Adds webhooks to a policy, each reachable by its capability from the first moment.</summary>
    /// <param name="tenant">Whose group.</param>
    /// <param name="groupId">The group.</param>
    /// <param name="policyId">The policy.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="webhooks">The webhooks.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<GroupAnswer> AddWebhooksAsync(string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks) =>
        OnceAsync($"{tenant}/{groupId}", key, () => PlaceAndAddAsync(tenant, groupId, policyId, key, webhooks));

    /// <summary>Executes the policy of a webhook for somebody who has its capability; null where there is no such webhook.</summary>
    /// <param name="capability">The capability.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <param name="metric">The value of the policy's metric; not a number where none was given.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<GroupAnswer?> ExecuteWebhookAsync(ReadOnlyMemory<byte> capability, string? key, double metric)
    {
        var hash = WebhookCapability.HashOf(capability.Span);
        var found = (await consensus.ExecuteAsync(
            WebhookStateMachine.KeyOf(hash), WebhookStateMachine.Get(), new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (found.Kind is not OutcomeKind.Done)
            throw new QuorumUnavailableException(found.Reason ?? "the webhook could not be looked up");
        if (found.Reply.IsEmpty)
            return null;
        var place = WebhookPlace.Decode(found.Reply.Span);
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
        OnceAsync(group, key, async () =>
        {
            var unstamped = command(default);
            if (key is not null && unstamped is GroupCommand.Scale scale && Requests is not null
                && await Requests.JoinAsync(group, key, scale.Change, scale.ExpectedName) is { } answer)
            {
                return answer;
            }

            var asked = Fingerprint(unstamped);
            return await ExecuteAsync(group, command(Stamp(key, asked)), Named(key, asked));
        });

    /// <summary>Scales a group for a keyed request.</summary>
    internal Task<GroupAnswer> ScaleByKeyAsync(string group, string key, int change, string? expectedName)
    {
        var asked = Fingerprint(new GroupCommand.Scale(default, change));
        return OnceAsync(group, key, () => ExecuteAsync(group, ScaleCommand(Stamp(key, asked), change, expectedName), Named(key, asked)));
    }

    /// <summary>A command that only a group with the given name applies. The name is null if the client gave the group's ID.</summary>
    internal GroupCommand.Scale ScaleCommand(CommandStamp stamp, int change, string? name) =>
        new(stamp, change) { ExpectedName = MayCheckNames() ? name : null };

    /// <summary>Reads a group; null where there is none.</summary>
    /// <param name="group">The group, <c>TENANT/GROUP</c>.</param>
    /// <exception cref="FormatException">The name is not one of a group.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<GroupState?> ReadAsync(string group) => _reads.ReadAsync(group);

    /// <summary>A tenant's groups, <c>TENANT/GROUP</c>, in the order of their creation.</summary>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(string tenant) =>
        [.. (await ListedAsync(tenant)).Select(group => $"{tenant}/{group.Id}")];

    /// <summary>The groups of all tenants.</summary>
    internal Task<List<string>> ListAllAsync() => _reads.ListAllAsync(ScalingGroupStateMachine.KindName);

    /// <inheritdoc cref="GroupReads.NameOfAsync"/>
    internal Task<string> NameOfAsync(string group) => _reads.NameOfAsync(group);

    /// <summary>The group that is meant, <c>TENANT/ID</c>; null where there is none.</summary>
    /// <param name="group">
    /// <c>TENANT/ID</c>, <c>TENANT/NAME</c>, a name of the tenant <see cref="GroupNames.UsualTenant"/>, or an ID or a name that only one group of all tenants has.
    /// </param>
    /// <exception cref="AmbiguousNameException">Several groups are called so.</exception>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public Task<string?> FindAsync(string group) => Finder.FindAsync(group);

    /// <summary>Whom a change is for. With a key that has come with these names before, those whom they meant then, whatever has become of them.</summary>
    /// <param name="group">A group, as <see cref="FindAsync"/> takes it.</param>
    /// <param name="policy">The ID or the name of a policy of it; null for none.</param>
    /// <param name="webhook">The ID or the name of a webhook of that; null for none.</param>
    /// <param name="key">The idempotency key of the change; null for none.</param>
    /// <exception cref="AmbiguousNameException">Several are called so.</exception>
    /// <exception cref="FormatException">The tenant's name is not allowed.</exception>
    /// <exception cref="QuorumUnavailableException">No quorum answered, or there is no room for a new key.</exception>
    public Task<Addressee> AddresseeAsync(string group, string? policy, string? webhook, string? key) =>
        new AddresseeFinder(Finder, _reads, effects).FindAsync(group, policy, webhook, key);

    /// <inheritdoc cref="AddresseeFinder.RecallAsync"/>
    internal Task<string?> RecallAsync(string tenant, string group, string key) =>
        new AddresseeFinder(Finder, _reads, effects).RecallAsync(tenant, group, key);

    /// <summary>Whether a request comes before a moment that it names. With a key, whether it did when it first came.</summary>
    /// <param name="tenant">Whose request.</param>
    /// <param name="moment">The moment.</param>
    /// <param name="key">The idempotency key; null for none.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered, or there is no room for a new key.</exception>
    public async Task<bool> ComesBeforeAsync(string tenant, DateTimeOffset moment, string? key)
    {
        var isBefore = time.GetUtcNow() < moment;
        if (key is null || effects is null)
            return isBefore;
        var choice = await effects.ChooseAsync($"arrival at {tenant} before {moment:O}", key, request: default, () => Task.FromResult<byte[]>(isBefore ? [1] : []));
        return choice.Standing == ClaimStanding.Answered ? !choice.Answer.IsEmpty : throw new QuorumUnavailableException(choice.Reason);
    }

    /// <summary>Groups of all tenants by name, as this node knows them: some may have changed since.</summary>
    /// <param name="limit">At most so many.</param>
    /// <exception cref="QuorumUnavailableException">No quorum answered.</exception>
    public async Task<IReadOnlyList<KeyValuePair<string, GroupState>>> SurveyAsync(int limit)
    {
        var groups = new List<KeyValuePair<string, GroupState>>();
        for (var after = ""; groups.Count < limit && await _reads.ListAsync(after, limit - groups.Count) is [.., var last] page; after = last)
        {
            foreach (var group in page)
            {
                if (await _reads.PeekAsync(group) is { } state)
                    groups.Add(new(group, state));
            }
        }

        return groups;
    }

    /// <summary>Refuses a request while another with its key is being decided at this node; that one's answer is asked for again later.</summary>
    private async Task<GroupAnswer> OnceAsync(string scope, string? key, Func<Task<GroupAnswer>> decide)
    {
        if (key is not null && !_deciding.TryAdd((scope, key), 0))
            return new GroupAnswer(scope, OutcomeKind.Unknown, null, "a request with the same key is running") { IsInProgress = true };
        try
        {
            return await decide();
        }
        finally
        {
            if (key is not null)
                _deciding.TryRemove((scope, key), out _);
        }
    }

    private async Task<GroupAnswer> AddAndCreateAsync(
        string tenant, string? key, GroupConfiguration configuration, ReadOnlyMemory<byte> launch, IReadOnlyList<PolicyDraft> policies)
    {
        var groupId = Guid.CreateVersion7();
        var probe = new GroupCommand.Create(default, new byte[WebhookCapability.Bytes], configuration, launch, policies);
        var asked = GroupCommandEncoding.Encode(probe);
        var (stamp, named) = (Stamp(key, asked), Named(key, asked));
        var added = await AddAsync(tenant, stamp, groupId, named with { HasSteps = true });

        // A rejection is recorded too, so the second attempt has its own key. A retry finds nothing to forget, but must replay it.
        if (added.Outcome == TenantOutcome.TooManyGroups && (await ForgetAbandonedAsync(tenant) || added.StepKeyPrefix is not null))
            added = await AddAsync(tenant, stamp, groupId, Named(added.StepKeyPrefix is { } prefix ? $"{prefix}2" : null, asked));
        return added switch
        {
            { Error: { } error } => new GroupAnswer($"{tenant}/{groupId}", added.Kind, null, error),
            { Outcome: TenantOutcome.Done or TenantOutcome.Repeated } => await ExecuteAsync($"{tenant}/{added.GroupId}", probe with
            {
                Stamp = stamp,
                Secret = RandomNumberGenerator.GetBytes(WebhookCapability.Bytes),
            }, named),
            _ => new GroupAnswer(
                $"{tenant}/{added.GroupId}", OutcomeKind.Failed, null, $"The group could not be added to its tenant: {added.Outcome}.")
            {
                Listed = added.Outcome,
            },
        };
    }

    private async Task<GroupAnswer> PlaceAndAddAsync(
        string tenant, Guid groupId, Guid policyId, string? key, IReadOnlyList<WebhookDraft> webhooks)
    {
        var name = $"{tenant}/{groupId}";
        var probe = new GroupCommand.AddWebhooks(default, policyId, webhooks);
        var asked = GroupCommandEncoding.Encode(probe);
        var stamp = Stamp(key, asked);
        if (await ReadAsync(name) is not { } group)
            return new GroupAnswer(name, OutcomeKind.Done, new GroupReply(GroupOutcome.NoSuchGroup, 0, 0, stamp.RequestId), "");

        // The place of a webhook that is never made leads nowhere; a webhook without a place would never be found.
        (Guid Id, RegisterKey Place)[] places = [.. Enumerable.Range(0, webhooks.Count).Select(i => DerivedId.Of(stamp.RequestId, i))
            .Select(id => (id, WebhookStateMachine.KeyOf(WebhookCapability.HashOf(WebhookCapability.Of(group.Secret.Span, id)))))];
        foreach (var (id, place) in places)
        {
            var put = (await consensus.ExecuteAsync(
                place, WebhookStateMachine.Put(new WebhookPlace(tenant, groupId, policyId, id)), default)).Outcome;
            if (put.Kind is not OutcomeKind.Done)
                return new GroupAnswer(name, put.Kind, null, put.Reason ?? "");
        }

        var answer = await ExecuteAsync(name, probe with { Stamp = stamp }, Named(key, asked));
        if (answer.Reply is { } reply && (reply.Outcome != GroupOutcome.Done || reply.IsReplay))
        {
            foreach (var (_, place) in places)
                await consensus.ExecuteAsync(place, WebhookStateMachine.Remove(), default);
        }

        return answer;
    }

    private async Task<Added> AddAsync(string tenant, CommandStamp stamp, Guid groupId, OperationOptions named)
    {
        var answer = await consensus.ExecuteAsync(TenantStateMachine.KeyOf(tenant), new TenantCommand.Add(stamp, groupId).Encode(), named);
        var outcome = answer.Outcome;
        if (outcome.Name == NameVerdict.Reused)
            return new Added(outcome.Kind, TenantOutcome.KeyReused, groupId, null);
        if (outcome.Kind is not OutcomeKind.Done)
            return new Added(outcome.Kind, TenantOutcome.Done, groupId, outcome.Reason ?? "");
        var reply = TenantReply.Decode(outcome.Reply.Span);
        return new Added(outcome.Kind, reply.Outcome, reply.GroupId, null, answer.StepKeyPrefix);
    }

    /// <summary>Takes groups out of a tenant's list that were never created, or are gone; whether there were any.</summary>
    private async Task<bool> ForgetAbandonedAsync(string tenant)
    {
        var before = time.GetUtcNow().ToUnixTimeMilliseconds() - TenantStateMachine.AbandonedMs;
        var forgotten = false;
        foreach (var listed in (await ListedAsync(tenant)).Where(listed => listed.AddedMs < before))
        {
            if (await ReadAsync($"{tenant}/{listed.Id}") is null)
                forgotten |= await ForgetAsync(tenant, listed.Id);
        }

        return forgotten;
    }

    private async Task<bool> ForgetAsync(string tenant, Guid groupId) => (await consensus.ExecuteAsync(
        TenantStateMachine.KeyOf(tenant), new TenantCommand.Remove(groupId).Encode(), default)).Outcome.Kind is OutcomeKind.Done;

    private async Task<IReadOnlyList<TenantGroup>> ListedAsync(string tenant) =>
        TenantState.Decode((await _reads.ReadTenantAsync(tenant)).Listing).Groups;

    internal CommandStamp Stamp(string? key, ReadOnlySpan<byte> body)
    {
        var (now, request) = (time.GetUtcNow().ToUnixTimeMilliseconds(), Guid.CreateVersion7());
        var stamp = key is null ? CommandStamp.Of(now, request) : CommandStamp.Of(now, request, key, body);
        return WaivesCooldowns() ? stamp.WithoutCooldowns() : stamp;
    }

    /// <summary>The group's name is left out, because a retry may address the group by its ID.</summary>
    private static byte[] Fingerprint(GroupCommand command) =>
        GroupCommandEncoding.Encode(command is GroupCommand.Scale scale ? scale with { ExpectedName = null } : command);

    /// <summary>A retry comes at another time and is another request, and asks for the same.</summary>
    private static OperationOptions Named(string? key, byte[] asked) => new(IdempotencyKey: key) { Request = asked };

    private async Task<GroupAnswer> ExecuteAsync(string group, GroupCommand command, OperationOptions named)
    {
        var outcome = (await consensus.ExecuteAsync(
            new RegisterKey(ScalingGroupStateMachine.KindName, group), GroupCommandEncoding.Encode(command), named)).Outcome;
        if (outcome.Name == NameVerdict.Reused)
            return new GroupAnswer(group, OutcomeKind.Done, new GroupReply(GroupOutcome.KeyReused, 0, 0, command.Stamp.RequestId), "");
        if (outcome.Kind is not OutcomeKind.Done)
        {
            if (outcome.Kind is OutcomeKind.Unknown)
                convergence.Wake(group);
            return new GroupAnswer(group, outcome.Kind, null, outcome.Reason ?? "");
        }

        var reply = GroupReply.Decode(outcome.Reply.Span);
        if (reply.RequestId != command.Stamp.RequestId)
            reply = reply with { IsReplay = true };
        if (reply.IsGone && group.IndexOf('/', StringComparison.Ordinal) is var slash and > 0)
            await ForgetAsync(group[..slash], Guid.Parse(group.AsSpan(slash + 1)));
        else
            convergence.Wake(group);

        // The name may have changed. If this write fails, the other nodes notice at the next rebuild of their index.
        if (command is GroupCommand.Configure && reply.Outcome == GroupOutcome.Done)
            await consensus.ExecuteAsync(TenantStateMachine.KeyOf(group.Split('/')[0]), new TenantCommand.Touch().Encode(), default);
        return new GroupAnswer(group, OutcomeKind.Done, reply, "")
        {
            RetryAfter = reply.Outcome == GroupOutcome.CooldownNotMet ? await CooldownLeftAsync(group, command) : null,
        };
    }

    /// <summary>How long a cooldown still forbids what a command asks for; null where it does not any more.</summary>
    private async Task<TimeSpan?> CooldownLeftAsync(string name, GroupCommand command)
    {
        if (await ReadAsync(name) is not { } group)
            return null;
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        var policy = command switch
        {
            GroupCommand.Execute execute => group.Policy(execute.PolicyId),
            GroupCommand.ExecuteWebhook execute => group.Policy(execute.PolicyId),
            _ => null,
        };
        var left = policy is null ? DesiredCapacity.CooldownLeftMs(group, now) : DesiredCapacity.CooldownLeftMs(group, policy, now);
        return left > 0 ? TimeSpan.FromMilliseconds(left) : null;
    }

    /// <summary>What a tenant's list answered to a group that was to be added.</summary>
    private sealed record Added(OutcomeKind Kind, TenantOutcome Outcome, Guid GroupId, string? Error, string? StepKeyPrefix = null);
}

/// <summary>What became of a decision.</summary>
/// <param name="Group">The group.</param>
/// <param name="Kind">Done: the reply says how it was decided. Else nothing was done, or it is not known.</param>
/// <param name="Reply">How it was decided.</param>
/// <param name="Error">Why not, or why it is not known.</param>
public sealed record GroupAnswer(string Group, OutcomeKind Kind, GroupReply? Reply, string Error)
{
    /// <summary>Whether a request with the same idempotency key is being decided at this node; nothing was done for this one.</summary>
    public bool IsInProgress { get; init; }

    /// <summary>Refused for a cooldown: when it has passed; null where it has.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Why a tenant's list did not take a new group; null where it did, or was not asked.</summary>
    public TenantOutcome? Listed { get; init; }
}
