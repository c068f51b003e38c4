using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Reads the registers of groups, <c>TENANT/ID</c>, and of tenants.</summary>
internal sealed class GroupReads(IConsensus consensus)
{
    private const int Page = 1000;
    private static readonly byte[] Get = GroupCommandEncoding.Encode(new GroupCommand.Get());

    /// <summary>A group as a quorum knows it; null where there is none.</summary>
    public async Task<GroupState?> ReadAsync(string group)
    {
        var outcome = await AskAsync(group, ReadMode.Linearizable);
        return outcome.Kind is not OutcomeKind.Done
            ? throw new QuorumUnavailableException(outcome.Reason ?? $"group {group} could not be read")
            : outcome.Reply.IsEmpty ? null : GroupStateEncoding.Decode(outcome.Reply);
    }

    /// <summary>A group as this node knows it. One that it has not heard of may have been created just now, so a quorum is asked then.</summary>
    public async Task<GroupState?> PeekAsync(string group) =>
        await AskAsync(group, ReadMode.Stale) is { Kind: OutcomeKind.Done, Reply: { IsEmpty: false } known } ? GroupStateEncoding.Decode(known) : await ReadAsync(group);

    /// <summary><c>TENANT/NAME</c> from this node's own copy, which needs no quorum. The ID if it has no copy.</summary>
    public async Task<string> NameOfAsync(string group) => group.Split('/') is [var tenant, var id]
        && TenantStateMachine.IsValid(tenant) && Guid.TryParse(id, out _)
        && await AskAsync(group, ReadMode.Stale) is { Kind: OutcomeKind.Done, Reply: { IsEmpty: false } known }
            ? $"{tenant}/{GroupStateEncoding.Decode(known).Configuration.Name}"
            : group;

    /// <summary>The group's recorded answer to a change under an idempotency key, or null if it has none.</summary>
    public async Task<GroupReply?> FindReplyAsync(string group, string key, int change)
    {
        var request = GroupCommandEncoding.Encode(new GroupCommand.Scale(default, change));
        var reply = await consensus.FindReplyAsync(new RegisterKey(ScalingGroupStateMachine.KindName, group), Get, key, request);
        return reply is null ? null : GroupReply.Decode(reply);
    }

    /// <summary>The version and binary form of a <see cref="TenantState"/> as a quorum knows it.</summary>
    public async Task<(long Version, ReadOnlyMemory<byte> Listing)> ReadTenantAsync(string tenant)
    {
        var outcome = (await consensus.ExecuteAsync(
            TenantStateMachine.KeyOf(tenant), new TenantCommand.Get().Encode(), new OperationOptions(ReadMode.Linearizable))).Outcome;
        return outcome.Kind is OutcomeKind.Done
            ? (outcome.Version ?? 0, outcome.Reply)
            : throw new QuorumUnavailableException(outcome.Reason ?? $"the groups of {tenant} could not be listed");
    }

    /// <summary>A tenant's groups, in order of creation.</summary>
    public async Task<IReadOnlyList<TenantGroup>> ListTenantAsync(string tenant) =>
        TenantState.Decode((await ReadTenantAsync(tenant)).Listing).Groups;

    /// <summary>A page of the groups of all tenants.</summary>
    public async Task<string[]> ListAsync(string after, int limit) =>
        [.. (await consensus.ListAsync(ScalingGroupStateMachine.KindName, after, limit)).Select(key => key.Text[(ScalingGroupStateMachine.KindName.Length + 1)..])];

    /// <summary>The names of all registers of a kind.</summary>
    public async Task<List<string>> ListAllAsync(string kind)
    {
        List<string> names = [];
        while (await consensus.ListAsync(kind, names is [.., var last] ? last : "", Page) is { Count: > 0 } page)
            names.AddRange(page.Select(key => key.Text[(kind.Length + 1)..]));
        return names;
    }

    private async Task<Outcome> AskAsync(string group, ReadMode mode) =>
        (await consensus.ExecuteAsync(new RegisterKey(ScalingGroupStateMachine.KindName, group), Get, new OperationOptions(mode))).Outcome;
}
