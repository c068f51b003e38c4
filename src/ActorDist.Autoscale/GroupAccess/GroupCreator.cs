using System.Security.Cryptography;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Creates a group in two writes: its entry in the tenant's list, then its own register.</summary>
internal sealed class GroupCreator(IConsensus consensus, GroupReads reads, GroupWrites writes, TimeProvider time)
{
    /// <inheritdoc cref="ScalingGroups.CreateAsync"/>
    public Task<GroupAnswer> CreateAsync(
        string tenant, string? key, GroupConfiguration configuration, ReadOnlyMemory<byte> launch, IReadOnlyList<PolicyDraft> policies) =>
        writes.OnceAsync(tenant, key, () => AddAndCreateAsync(tenant, key, configuration, launch, policies, matchedLaunch: launch));

    /// <summary>
    /// Creates a group on demand. The key is matched as if the launch configuration were empty, as it is for a scaling request on any
    /// release. So all callers with one key get one group, which has the launch configuration of the first to write it.
    /// </summary>
    public Task<GroupAnswer> CreateOnDemandAsync(string tenant, string key, GroupConfiguration configuration, byte[] launch) =>
        writes.OnceAsync(tenant, key, () => AddAndCreateAsync(tenant, key, configuration, launch, [], matchedLaunch: "{}"u8.ToArray()));

    private async Task<GroupAnswer> AddAndCreateAsync(
        string tenant,
        string? key,
        GroupConfiguration configuration,
        ReadOnlyMemory<byte> launch,
        IReadOnlyList<PolicyDraft> policies,
        ReadOnlyMemory<byte> matchedLaunch)
    {
        var groupId = Guid.CreateVersion7();
        var probe = new GroupCommand.Create(default, new byte[WebhookCapability.Bytes], configuration, launch, policies);
        var asked = GroupCommandEncoding.Encode(probe with { Launch = matchedLaunch });
        var (stamp, options) = (writes.Stamp(key, asked), GroupWrites.Keyed(key, asked));
        var added = await AddAsync(tenant, stamp, groupId, options with { HasSteps = true });

        // The rejection is stored under the idempotency key, so the attempt after the cleanup needs its own key. A client's retry must
        // replay that second attempt even though nothing is left to clean up.
        if (added.Outcome == TenantOutcome.TooManyGroups && (await ForgetAbandonedAsync(tenant) || added.StepKeyPrefix is not null))
            added = await AddAsync(tenant, stamp, groupId, GroupWrites.Keyed(added.StepKeyPrefix is { } step ? $"{step}2" : null, asked));
        return added switch
        {
            { Error: { } error } => new GroupAnswer($"{tenant}/{groupId}", added.Kind, null, error),
            { Outcome: TenantOutcome.Done or TenantOutcome.Repeated } => await writes.ExecuteAsync($"{tenant}/{added.GroupId}", probe with
            {
                Stamp = stamp,
                Secret = RandomNumberGenerator.GetBytes(WebhookCapability.Bytes),
            }, options),
            _ => new GroupAnswer(
                $"{tenant}/{added.GroupId}", OutcomeKind.Failed, null, $"The group could not be added to its tenant: {added.Outcome}.")
            {
                Listed = added.Outcome,
            },
        };
    }

    private async Task<Added> AddAsync(string tenant, CommandStamp stamp, Guid groupId, OperationOptions options)
    {
        var answer = await consensus.ExecuteAsync(
            TenantStateMachine.KeyOf(tenant), new TenantCommand.Add(stamp, groupId).Encode(), options);
        var outcome = answer.Outcome;
        if (outcome.Name == NameVerdict.Reused)
            return new Added(outcome.Kind, TenantOutcome.KeyReused, groupId, null);
        if (outcome.Kind is not OutcomeKind.Done)
            return new Added(outcome.Kind, TenantOutcome.Done, groupId, outcome.Reason ?? "");
        var reply = TenantReply.Decode(outcome.Reply.Span);
        return new Added(outcome.Kind, reply.Outcome, reply.GroupId, null, answer.StepKeyPrefix);
    }

    /// <summary>
    /// Removes the tenant's entries for groups that were deleted or never fully created. Returns whether any were removed.
    /// </summary>
    private async Task<bool> ForgetAbandonedAsync(string tenant)
    {
        var before = time.GetUtcNow().ToUnixTimeMilliseconds() - TenantStateMachine.AbandonedMs;
        var forgotten = false;
        foreach (var listed in (await reads.ListTenantAsync(tenant)).Where(listed => listed.AddedMs < before))
        {
            if (await reads.ReadAsync($"{tenant}/{listed.Id}") is null)
                forgotten |= await writes.ForgetAsync(tenant, listed.Id);
        }

        return forgotten;
    }

    /// <summary>The result of adding a group to its tenant's list.</summary>
    private sealed record Added(OutcomeKind Kind, TenantOutcome Outcome, Guid GroupId, string? Error, string? StepKeyPrefix = null);
}
