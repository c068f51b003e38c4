using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.Doors;

/// <summary>
/// Finds the group that somebody names. A name stands in its group alone, so all groups of the tenant are read. Where those are many, what was read
/// serves the next callers too, while the tenant has the same groups and the one that is found is still called so. What this node knows only says where to
/// look: a group may have been renamed or deleted through another one just now.
/// </summary>
internal sealed class GroupFinder(GroupReads reads, TimeProvider time)
{
    private const int ReadsAtOnce = 32;
    private const int Page = 1000;
    private const int MaxIndexes = 100;

    /// <summary>For so long it may go unnoticed that a second group has got the same name.</summary>
    private static readonly TimeSpan IndexLasts = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, NameIndex> _indexes = new(StringComparer.Ordinal);

    /// <inheritdoc cref="ScalingGroups.FindAsync"/>
    public async Task<string?> FindAsync(string group)
    {
        var slash = group.IndexOf('/', StringComparison.Ordinal);
        var (tenant, called) = (slash > 0 ? group[..slash] : null, group[(slash + 1)..]);
        var isId = Guid.TryParse(called, out var id);
        if (tenant is not null)
            return isId ? $"{tenant}/{id}" : await FindAsync(tenant, called);

        // Whoever names no tenant goes on with the same group when another tenant makes one of that name.
        if (!isId)
            return await FindAsync(GroupNames.UsualTenant, called) ?? await SearchAsync(await ListAllAsync(), called);

        // An ID is part of its group's key, so the others are read only where it must be a name.
        var (all, ending) = (await ListAllAsync(), $"/{id}");
        return await SearchAsync(all.Where(one => one.EndsWith(ending, StringComparison.Ordinal)), called) ?? await SearchAsync(all, called);
    }

    private static string[] GroupsOf(string tenant, ReadOnlyMemory<byte> listing) => [.. TenantState.Decode(listing).Groups.Select(group => $"{tenant}/{group.Id}")];

    private async Task<string?> FindAsync(string tenant, string called)
    {
        var listing = await reads.ReadTenantAsync(tenant);
        return IndexOf(tenant, listing) is { } index && (await index.Groups)[called].ToArray() is [var only] && await ReadAsync(only.Group) == only
            ? only.Group
            : await SearchAsync(GroupsOf(tenant, listing), called);
    }

    /// <summary>Null for a tenant whose groups are all read at once.</summary>
    private NameIndex? IndexOf(string tenant, ReadOnlyMemory<byte> listing)
    {
        lock (_gate)
        {
            if (_indexes.GetValueOrDefault(tenant) is { Groups.IsFaulted: false } known
                && time.GetElapsedTime(known.Since) < IndexLasts && known.Listing.Span.SequenceEqual(listing.Span))
            {
                return known;
            }

            if (GroupsOf(tenant, listing) is not { Length: > ReadsAtOnce } groups)
                return null;
            if (_indexes.Count >= MaxIndexes)
                _indexes.Clear();
            return _indexes[tenant] = new NameIndex(
                listing, time.GetTimestamp(), Task.Run(async () => (await AllAsync(groups, PeekAsync)).ToLookup(one => one.Name, StringComparer.Ordinal)));
        }
    }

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

    private async Task<List<string>> ListAllAsync()
    {
        List<string> groups = [];
        while (await reads.ListAsync(groups is [.., var last] ? last : "", Page) is { Length: > 0 } page)
            groups.AddRange(page);
        return groups;
    }

    private sealed record NamedGroup(string Group, string Name)
    {
        public Guid Id => Guid.Parse(Group.AsSpan(Group.IndexOf('/', StringComparison.Ordinal) + 1));
    }

    private sealed record NameIndex(ReadOnlyMemory<byte> Listing, long Since, Task<ILookup<string, NamedGroup>> Groups);
}
