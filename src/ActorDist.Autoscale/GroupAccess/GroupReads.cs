using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>Reads group and tenant registers. Groups are identified as <c>TENANT/ID</c>.</summary>
internal sealed class GroupReads(IConsensus consensus)
{
    private const int Page = 1000;
    private static readonly byte[] Get = GroupCommandEncoding.Encode(new GroupCommand.Get());

    /// <summary>Reads a group from a quorum. Returns null if it does not exist.</summary>
    public async Task<GroupState?> ReadAsync(string group)
    {
        var outcome = await AskAsync(group, ReadMode.Linearizable);
        return outcome.Kind is not OutcomeKind.Done
            ? throw new QuorumUnavailableException(outcome.Reason ?? $"group {group} could not be read")
            : outcome.Reply.IsEmpty ? null : GroupStateEncoding.Decode(outcome.Reply);
    }

    /// <summary>
    /// Reads a group from the local replica. Falls back to a quorum read if it is missing, since it may have just been created.
    /// </summary>
    public async Task<GroupState?> PeekAsync(string group) =>
        await AskAsync(group, ReadMode.Stale) is { Kind: OutcomeKind.Done, Reply: { IsEmpty: false } known } ? GroupStateEncoding.Decode(known) : await ReadAsync(group);

    /// <summary>Looks up <c>TENANT/NAME</c>, with a quorum only during a write. Falls back to the group's ID.</summary>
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

    /// <summary>Reads the version and the encoded <see cref="TenantState"/> from a quorum.</summary>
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
