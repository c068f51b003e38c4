using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>
/// This node's index from group names to IDs. Creating, configuring and removing a group raises its tenant's version, so one read
/// shows whether the tenant's index is current. Callers confirm a hit with the group itself.
/// </summary>
internal sealed class GroupIndex(GroupReads reads, FixedNames fixedNames, TimeProvider time)
{
    private const int MaxTenants = 10_000;
    private const int ReadsAtOnce = 32;

    /// <summary>
    /// A periodic rebuild catches renames that did not raise the version, because the renaming node crashed.
    /// </summary>
    private static readonly TimeSpan RebuildAfter = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan CheckAfter = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Cached<Names>> _tenants = new(StringComparer.Ordinal);
    private Cached<List<string>>? _tenantNames;

    /// <summary>The groups that had this name at most a second ago. Without a tenant, the default tenant takes precedence.</summary>
    public async Task<string[]> FindAsync(string? tenant, string name)
    {
        var found = await FindAsync(tenant ?? GroupNames.UsualTenant, name, minVersion: 0);
        if (tenant is not null || found.Length > 0)
            return found;

        List<string> elsewhere = [];
        var tenants = await ListTenantsAsync();
        foreach (var some in tenants.Chunk(ReadsAtOnce))
        {
            foreach (var names in await Task.WhenAll(some.Select(NamesOfAsync)))
                elsewhere.AddRange(names.Groups[name]);
        }

        return [.. elsewhere];
    }

    /// <summary>The groups with this name. Empty if the index has not reached that version of the tenant.</summary>
    public async Task<string[]> FindAsync(string tenant, string name, long minVersion)
    {
        var names = await NamesOfAsync(tenant);
        return names.Version >= minVersion ? [.. names.Groups[name]] : [];
    }

    private Task<List<string>> ListTenantsAsync()
    {
        Cached<List<string>> cached;
        lock (_gate)
        {
            if (!IsFresh(_tenantNames))
                _tenantNames = Cache(() => reads.ListAllAsync(TenantStateMachine.KindName));
            cached = _tenantNames!;
        }

        return cached.Load.Value;
    }

    private Task<Names> NamesOfAsync(string tenant)
    {
        Cached<Names>? cached;
        lock (_gate)
        {
            cached = _tenants.GetValueOrDefault(tenant);
            if (!IsFresh(cached))
            {
                if (_tenants.Count >= MaxTenants)
                    _tenants.Clear();
                var previous = cached?.Load.Value;
                _tenants[tenant] = cached = Cache(() => LoadAsync(tenant, previous));
            }
        }

        return cached!.Load.Value;
    }

    private Cached<T> Cache<T>(Func<Task<T>> load) => new(time.GetTimestamp(), new Lazy<Task<T>>(load));

    private bool IsFresh<T>(Cached<T>? cached) => cached is not null
        && (!cached.Load.IsValueCreated || !cached.Load.Value.IsCompleted
            || (cached.Load.Value.IsCompletedSuccessfully && time.GetElapsedTime(cached.Since) < CheckAfter));

    private async Task<Names> LoadAsync(string tenant, Task<Names>? previous)
    {
        var (version, listing) = await reads.ReadTenantAsync(tenant);
        if (previous is { IsCompletedSuccessfully: true } && await previous is var known
            && known.Version == version && time.GetElapsedTime(known.BuiltAt) < RebuildAfter
            && (await ReadAllAsync(known.Missing)).TrueForAll(group => group.State is null))
        {
            return known;
        }

        var listed = TenantState.Decode(listing).Groups.Select(group => $"{tenant}/{group.Id}").ToList();
        var unchanged = await fixedNames.KnownAsync(listed);
        var groups = await ReadAllAsync(listed.Where(group => !unchanged.ContainsKey(group)));
        foreach (var (group, name) in unchanged)
            groups.Add((group, (name, GroupStatus.Active)));
        return new Names(
            version,
            time.GetTimestamp(),
            groups.Where(group => group.State is { Status: not GroupStatus.Deleting })
                .ToLookup(group => group.State!.Value.Name, group => group.Key, StringComparer.Ordinal),
            [.. groups.Where(group => group.State is null).Select(group => group.Key)]);
    }

    private async Task<List<(string Key, (string Name, GroupStatus Status)? State)>> ReadAllAsync(IEnumerable<string> groups)
    {
        List<(string, (string, GroupStatus)?)> all = [];
        foreach (var some in groups.Chunk(ReadsAtOnce))
        {
            foreach (var (key, state) in some.Zip(await Task.WhenAll(some.Select(fixedNames.ReadAsync))))
                all.Add((key, state is null ? null : (state.Configuration.Name, state.Status)));
        }

        return all;
    }

    private sealed record Cached<T>(long Since, Lazy<Task<T>> Load);

    /// <summary>
    /// One tenant's index. A group is listed before it is created, so those in <c>Missing</c> can appear without a version change.
    /// </summary>
    private sealed record Names(long Version, long BuiltAt, ILookup<string, string> Groups, string[] Missing);
}
