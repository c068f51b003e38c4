using ActorDist.Autoscale.Doors;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.GroupAccess;

/// <summary>
/// Finds a group by name or ID. It tries the index first, and reads all candidates if that yields no unique, verified match.
/// </summary>
internal sealed class GroupFinder(GroupReads reads, TimeProvider time)
{
    private const int ReadsAtOnce = 32;

    private readonly GroupIndex _index = new(reads, time);

    /// <summary>
    /// Resolves a group from the index alone, so the cost does not grow with the number of groups. Returns null if a full search is needed.
    /// </summary>
    /// <remarks>
    /// Verifying the match can be skipped if the caller's command includes the expected name, because the group then checks it.
    /// </remarks>
    public async Task<string?> TryFindAsync(string group, bool confirms = true)
    {
        var (tenant, called) = Split(group);
        if (tenant is not null && !TenantStateMachine.IsValid(tenant))
            return null;
        if (Guid.TryParse(called, out var id))
            return tenant is null ? null : $"{tenant}/{id}";
        var hits = await _index.FindAsync(tenant, called);
        return !confirms && hits is [var only] ? only : await ConfirmAsync(hits, called);
    }

    /// <inheritdoc cref="ScalingGroups.FindAsync"/>
    public async Task<string?> FindAsync(string group)
    {
        var (tenant, called) = Split(group);
        var isId = Guid.TryParse(called, out var id);
        if (tenant is not null)
            return isId ? $"{tenant}/{id}" : await FindAsync(tenant, called);

        // Try the default tenant first, so that an unqualified name keeps working if another tenant creates a group with that name.
        if (!isId)
            return await FindAsync(GroupNames.UsualTenant, called) ?? await SearchAsync(await ListAllAsync(), called);

        // An ID can be matched against the register keys. Only if none matches, treat it as a name and read all groups.
        var (all, ending) = (await ListAllAsync(), $"/{id}");
        return await SearchAsync(all.Where(one => one.EndsWith(ending, StringComparison.Ordinal)), called) ?? await SearchAsync(all, called);
    }

    /// <summary>The name by which a caller referred to a group, or null if it gave the group's ID.</summary>
    public static string? NameIn(string reference, string group)
    {
        var called = Split(reference).Called;
        return Guid.TryParse(called, out var id) && Guid.TryParse(Split(group).Called, out var own) && id == own ? null : called;
    }

    /// <summary>Whether a group exists under this name now.</summary>
    public async Task<bool> HasNameAsync(string group, string name) => await ReadAsync(group) == new NamedGroup(group, name);

    private static (string? Tenant, string Called) Split(string group)
    {
        var slash = group.IndexOf('/', StringComparison.Ordinal);
        return slash > 0 ? (group[..slash], group[(slash + 1)..]) : (null, group);
    }

    private async Task<string?> FindAsync(string tenant, string called)
    {
        var (version, listing) = await reads.ReadTenantAsync(tenant);
        var groups = TenantState.Decode(listing).Groups;
        return (groups.Count > ReadsAtOnce ? await ConfirmAsync(await _index.FindAsync(tenant, called, version), called) : null)
            ?? await SearchAsync(groups.Select(group => $"{tenant}/{group.Id}"), called);
    }

    private async Task<string?> ConfirmAsync(string[] hits, string name) =>
        hits is [var only] && await HasNameAsync(only, name) ? only : null;

    private async Task<string?> SearchAsync(IEnumerable<string> groups, string called)
    {
        return (await AllAsync(groups, PeekAsync)).FindAll(one => Among([one]) is not null) is [var only] && await ReadAsync(only.Group) == only
            ? only.Group
            : Among(await AllAsync(groups, ReadAsync))?.Group;

        NamedGroup? Among(List<NamedGroup> named) => Called.Find(named, called, one => one.Id, one => one.Name, "groups");
    }

    private static async Task<List<NamedGroup>> AllAsync(IEnumerable<string> groups, Func<string, Task<NamedGroup?>> read)
    {
        List<NamedGroup> named = [];
        foreach (var some in groups.Chunk(ReadsAtOnce))
            named.AddRange((await Task.WhenAll(some.Select(read))).OfType<NamedGroup>());
        return named;
    }

    private static NamedGroup? Named(string group, GroupState? state) =>
        state is { Status: not GroupStatus.Deleting } ? new NamedGroup(group, state.Configuration.Name) : null;

    private async Task<NamedGroup?> PeekAsync(string group) => Named(group, await reads.PeekAsync(group));

    private async Task<NamedGroup?> ReadAsync(string group) => Named(group, await reads.ReadAsync(group));

    private Task<List<string>> ListAllAsync() => reads.ListAllAsync(ScalingGroupStateMachine.KindName);

    private sealed record NamedGroup(string Group, string Name)
    {
        public Guid Id => Guid.Parse(Group.AsSpan(Group.IndexOf('/', StringComparison.Ordinal) + 1));
    }
}
