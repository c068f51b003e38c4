using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>
/// Finds a group by name or ID. It tries the index first, and reads all candidates if that yields no unique, verified match.
/// </summary>
internal sealed class GroupFinder(GroupReads reads, FixedNames fixedNames, TimeProvider time)
{
    private const int ReadsAtOnce = 32;

    private readonly GroupIndex _index = new(reads, fixedNames, time);
    private readonly GroupListing _listing = new(reads);

    /// <summary>
    /// Resolves a group from the index alone, so the cost does not grow with the number of groups. Returns null if a full search is needed.
    /// </summary>
    /// <remarks>The match is not verified, so the caller's command must include the expected name.</remarks>
    public async Task<string?> TryFindAsync(string group)
    {
        var (tenant, called) = Split(group);
        if (tenant is not null && !TenantStateMachine.IsValid(tenant))
            return null;
        if (Guid.TryParse(called, out var id))
            return tenant is null ? null : $"{tenant}/{id}";
        var hits = await _index.FindAsync(tenant, called);
        return hits is [var only] ? only : null;
    }

    /// <inheritdoc cref="ScalingGroups.FindAsync"/>
    public async Task<string?> FindAsync(string group) => (await LookUpAsync(group)).Group;

    /// <summary>Like <see cref="FindAsync"/>. If no group has the name, it also finds one that had it.</summary>
    public async Task<Found> LookUpAsync(string group)
    {
        var (tenant, called) = Split(group);
        var isId = Guid.TryParse(called, out var id);
        if (tenant is not null)
            return isId ? new Found($"{tenant}/{id}") : await LookUpAsync(tenant, called);

        if (isId)
            return await LookUpIdAsync(id, called);

        // Try the default tenant first, so that an unqualified name keeps working if another tenant creates a group with that name.
        var inDefault = await LookUpAsync(GroupNames.UsualTenant, called);
        if (inDefault.Group is not null || inDefault.Renamed is not null)
            return inDefault;

        var others = await _listing.ListAsync(exceptTenant: GroupNames.UsualTenant);
        return await SearchAsync(others, called);
    }

    /// <summary>The name by which a caller referred to a group, or null if it gave the group's ID.</summary>
    public static string? NameIn(string reference, string group)
    {
        var called = Split(reference).Called;
        return Guid.TryParse(called, out var id) && Guid.TryParse(Split(group).Called, out var own) && id == own ? null : called;
    }

    /// <summary>Whether a group exists under this name now.</summary>
    public async Task<bool> HasNameAsync(string group, string name) =>
        string.Equals((await ReadAsync(group, name))?.Name, name, StringComparison.Ordinal);

    private static (string? Tenant, string Called) Split(string group)
    {
        var slash = group.IndexOf('/', StringComparison.Ordinal);
        return slash > 0 ? (group[..slash], group[(slash + 1)..]) : (null, group);
    }

    private async Task<Found> LookUpAsync(string tenant, string called)
    {
        var (version, listing) = await reads.ReadTenantAsync(tenant);
        var groups = TenantState.Decode(listing).Groups;
        return groups.Count > ReadsAtOnce && await ConfirmAsync(await _index.FindAsync(tenant, called, version), called) is { } indexed
            ? new Found(indexed)
            : await SearchAsync(groups.Select(group => $"{tenant}/{group.Id}"), called);
    }

    /// <summary>An ID can be matched against the register keys. Only if none matches, it counts as a name.</summary>
    private async Task<Found> LookUpIdAsync(Guid id, string called)
    {
        var all = await reads.ListAllAsync(ScalingGroupStateMachine.KindName);
        var ending = $"/{id}";
        var byId = await SearchAsync(all.Where(group => group.EndsWith(ending, StringComparison.Ordinal)), called);
        if (byId.Group is not null)
            return new Found(byId.Group);

        return await SearchAsync(all, called);
    }

    private async Task<string?> ConfirmAsync(string[] hits, string name) =>
        hits is [var only] && await HasNameAsync(only, name) ? only : null;

    /// <summary>Leaves out the groups that are known to have another name.</summary>
    private async Task<List<string>> CandidatesAsync(List<string> groups, string called)
    {
        if (Guid.TryParse(called, out _))
            return groups;

        var known = await fixedNames.KnownAsync(groups);
        return groups.FindAll(group => !known.TryGetValue(group, out var name) || string.Equals(name, called, StringComparison.Ordinal));
    }

    private async Task<Found> SearchAsync(IEnumerable<string> all, string called)
    {
        var groups = await CandidatesAsync([.. all], called);
        var peeked = await AllAsync(groups, async group => Named(group, await reads.PeekAsync(group), called));
        if (peeked.FindAll(one => Among([one]) is not null) is [var only] && await HasNameAsync(only.Group, only.Name))
            return new Found(only.Group);
        var current = await AllAsync(groups, group => ReadAsync(group, called));
        return new Found(Among(current)?.Group, current.Find(one => one.HadName)?.Group);

        NamedGroup? Among(List<NamedGroup> named) => Called.Find(named, called, one => one.Id, one => one.Name, "groups", one => one.Group);
    }

    private static async Task<List<NamedGroup>> AllAsync(IEnumerable<string> groups, Func<string, Task<NamedGroup?>> read)
    {
        List<NamedGroup> named = [];
        foreach (var some in groups.Chunk(ReadsAtOnce))
            named.AddRange((await Task.WhenAll(some.Select(read))).OfType<NamedGroup>());
        return named;
    }

    private static NamedGroup? Named(string group, GroupState? state, string called) =>
        state is { Status: not GroupStatus.Deleting } ? new NamedGroup(group, state.Configuration.Name, state.WasNamed(called)) : null;

    private async Task<NamedGroup?> ReadAsync(string group, string called) => Named(group, await fixedNames.ReadAsync(group), called);

    /// <summary>The group that has a name, and one that gave it up.</summary>
    public sealed record Found(string? Group, string? Renamed = null);

    private sealed record NamedGroup(string Group, string Name, bool HadName)
    {
        public Guid Id => Guid.Parse(Group.AsSpan(Group.IndexOf('/', StringComparison.Ordinal) + 1));
    }
}
