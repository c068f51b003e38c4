using System.Collections.Concurrent;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Doors;

/// <summary>The groups that requests name. A name is looked up once in a while, and a group that does not exist is made.</summary>
public sealed class GroupNames
{
    /// <summary>Whose groups are made for requests that name a group which does not exist.</summary>
    public const string UsualTenant = "default";

    private const int MaxKnown = 20_000;
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<string, (string Group, long Since)> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Tenant, string Name), Lazy<Task<GroupAnswer>>> _making = new();
    private readonly GroupFinder _finder;
    private readonly GroupCreator _creator;
    private readonly TimeProvider _time;

    /// <summary>Creates a resolver with its own cache.</summary>
    /// <param name="groups">The groups.</param>
    /// <param name="time">Expires cached names.</param>
    public GroupNames(ScalingGroups groups, TimeProvider time)
        : this(groups.Store.Finder, groups.Store.Creator, time)
    {
    }

    internal GroupNames(GroupFinder finder, GroupCreator creator, TimeProvider time) =>
        (_finder, _creator, _time) = (finder, creator, time);

    /// <summary>The group; made for the usual tenant, without servers, where nobody has one of that name.</summary>
    /// <param name="called">What somebody calls it.</param>
    /// <inheritdoc cref="ScalingGroups.FindAsync"/>
    public async Task<GroupAnswer> FindOrCreateAsync(string called)
    {
        if (Known(called) is { } known && (GroupFinder.NameIn(called, known) is not { } name || await _finder.HasNameAsync(known, name)))
            return new GroupAnswer(known, OutcomeKind.Done, null, "");
        _known.TryRemove(called, out _);
        if (await _finder.FindAsync(called) is { } found)
        {
            Know(called, found);
            return new GroupAnswer(found, OutcomeKind.Done, null, "");
        }

        // Who comes while it is made waits for the same one, whether it names the usual tenant or none.
        var slash = called.IndexOf('/', StringComparison.Ordinal);
        var meant = slash > 0 ? (called[..slash], called[(slash + 1)..]) : (UsualTenant, called);
        var making = _making.GetOrAdd(meant, static (group, names) => new Lazy<Task<GroupAnswer>>(() => names.CreateAsync(group.Tenant, group.Name)), this);
        try
        {
            var made = await making.Value;
            if (made.Kind == OutcomeKind.Done)
                Know(called, made.Group);
            return made;
        }
        finally
        {
            _making.TryRemove(KeyValuePair.Create(meant, making));
        }
    }

    /// <summary>A guess that may be seconds old, so the group must check its name. Null if a search is needed.</summary>
    internal async ValueTask<string?> TryFindAsync(string called, Func<bool> groupChecksName)
    {
        if (Known(called) is { } known)
            return known;
        var found = await _finder.TryFindAsync(called, confirms: !groupChecksName());
        if (found is not null)
            Know(called, found);
        return found;
    }

    private string? Known(string called) =>
        _known.TryGetValue(called, out var known) && _time.GetElapsedTime(known.Since) < KnownFor ? known.Group : null;

    /// <summary>Two nodes that do it at once make one group: its name is the key. One that was used for a group that is gone or renamed has a new key.</summary>
    private async Task<GroupAnswer> CreateAsync(string tenant, string name)
    {
        var configuration = new GroupConfiguration(name, 0, 0, GroupLimits.MaxEntities, DeletionOrder.OldestFirst, []);
        for (var key = $"named {name}"; ;)
        {
            var made = await _creator.CreateAsync(tenant, key, configuration, "{}"u8.ToArray(), []);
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
