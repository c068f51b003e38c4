using System.Collections.Concurrent;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>Resolves and caches the group names in scaling requests, and creates missing groups on demand.</summary>
internal sealed class GroupNames
{
    /// <summary>The tenant of automatically created groups, unless the request specifies one.</summary>
    public const string UsualTenant = "default";

    private const int MaxKnown = 20_000;
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<string, (string Group, long Since)> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Tenant, string Name), Lazy<Task<GroupAnswer>>> _making = new();
    private readonly GroupFinder _finder;
    private readonly GroupCreator _creator;
    private readonly TimeProvider _time;

    internal GroupNames(GroupFinder finder, GroupCreator creator, TimeProvider time) =>
        (_finder, _creator, _time) = (finder, creator, time);

    /// <summary>Finds a group, or creates an empty one. A name without a tenant is created in the default tenant.</summary>
    /// <param name="called">The group's name or ID, optionally prefixed with <c>TENANT/</c>.</param>
    /// <inheritdoc cref="ScalingGroups.FindAsync"/>
    public async Task<GroupAnswer> FindOrCreateAsync(string called) => await FindAsync(called) ?? await CreateAsync(called);

    /// <summary>Finds the group of a request. Returns null for a removal from an unknown group, whose name is probably mistyped.</summary>
    internal async Task<GroupAnswer?> FindForChangeAsync(string called, int change) =>
        change > 0 ? await FindOrCreateAsync(called) : await FindAsync(called);

    private async Task<GroupAnswer?> FindAsync(string called)
    {
        if (Known(called) is { } known && (GroupFinder.NameIn(called, known) is not { } name || await _finder.HasNameAsync(known, name)))
            return new GroupAnswer(known, OutcomeKind.Done, null, "");
        _known.TryRemove(called, out _);
        var (found, renamed) = await _finder.LookUpAsync(called);
        if (found is not null)
        {
            Know(called, found);
            return new GroupAnswer(found, OutcomeKind.Done, null, "");
        }

        if (renamed is not null)
            return new GroupAnswer(renamed, OutcomeKind.Failed, null, $"The group '{called}' was renamed.") { WasRenamed = true };
        return null;
    }

    private async Task<GroupAnswer> CreateAsync(string called)
    {
        // Concurrent callers share one creation, whether or not they spell out the default tenant.
        var slash = called.IndexOf('/', StringComparison.Ordinal);
        var meant = slash > 0 ? (called[..slash], called[(slash + 1)..]) : (UsualTenant, called);
        var made = await CreateOnceAsync(meant, "{}"u8.ToArray());
        if (made.Kind == OutcomeKind.Done)
            Know(called, made.Group);
        return made;
    }

    /// <summary>Creates a group in the default tenant with a launch configuration, unless one has or had that name.</summary>
    /// <returns>The error, or null if the group exists.</returns>
    internal async Task<string?> CreateIfMissingAsync(string name, byte[] launch)
    {
        if (await _finder.LookUpAsync(name) is not { Group: null, Renamed: null })
            return null;
        var made = await CreateOnceAsync((UsualTenant, name), launch);
        return made.Kind == OutcomeKind.Done ? null : made.Error;
    }

    /// <summary>
    /// Resolves a name from the cache or index, or returns null. The result may be seconds old, so the group must verify its name.
    /// </summary>
    internal async ValueTask<string?> TryFindAsync(string called)
    {
        if (Known(called) is { } known)
            return known;
        var found = await _finder.TryFindAsync(called);
        if (found is not null)
            Know(called, found);
        return found;
    }

    private string? Known(string called) =>
        _known.TryGetValue(called, out var known) && _time.GetElapsedTime(known.Since) < KnownFor ? known.Group : null;

    private async Task<GroupAnswer> CreateOnceAsync((string Tenant, string Name) group, byte[] launch)
    {
        var making = _making.GetOrAdd(group, new Lazy<Task<GroupAnswer>>(() => CreateAsync(group.Tenant, group.Name, launch)));
        try
        {
            return await making.Value;
        }
        finally
        {
            _making.TryRemove(KeyValuePair.Create(group, making));
        }
    }

    /// <summary>
    /// Uses the name as the idempotency key, so that concurrent nodes create only one group. If the key belongs to a group that has since
    /// been deleted or renamed, derives a new key and tries again.
    /// </summary>
    private async Task<GroupAnswer> CreateAsync(string tenant, string name, byte[] launch)
    {
        var configuration = new GroupConfiguration(name, 0, 0, GroupLimits.MaxEntities, DeletionOrder.OldestFirst, []);
        for (var key = $"named {name}"; ;)
        {
            var made = await _creator.CreateOnDemandAsync(tenant, key, configuration, launch);
            if (made.Listed is not TenantOutcome.RepeatedAndGone && (made.Kind != OutcomeKind.Done || await _finder.HasNameAsync(made.Group, name)))
                return made;
            key = $"named {name} after {made.Group}";
        }
    }

    private void Know(string called, string group)
    {
        if (!_known.ContainsKey(called) && _known.Count >= MaxKnown)
            _known.Clear();
        _known[called] = (group, _time.GetTimestamp());
    }
}
