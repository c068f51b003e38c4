using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Names;

namespace ActorDist.Autoscale.Palettes;

/// <summary>Lists the names of groups, policies, tenants and requests.</summary>
internal static class AutoscaleNames
{
    /// <summary>Returns a name lister for each kind of resource.</summary>
    /// <param name="groups">The groups.</param>
    /// <param name="keys">Lists tenants and requests.</param>
    public static IEnumerable<KeyValuePair<string, NameLister>> Of(ScalingGroups groups, KeyNames keys) =>
    [
        new("scaling-group", async (_, _, _) =>
        [
            .. (await groups.SurveyAsync(int.MaxValue)).Where(group => group.Value.Status is not GroupStatus.Deleting)
                .Select(group => $"{group.Key[..group.Key.IndexOf('/', StringComparison.Ordinal)]}/{group.Value.Configuration.Name}"),
        ]),
        new("policy", async (owner, _, _) => await groups.FindAsync(owner) is { } name && await groups.ReadAsync(name) is { } group
            ? [.. group.Policies.Select(policy => policy.Draft.Name)]
            : []),
        new("tenant", (_, begins, limit) => keys.ListAsync(TenantStateMachine.KindName, begins, limit)),
        new("request", async (_, begins, limit) =>
        [
            .. (await keys.ListAsync(EffectStateMachine.KindName, begins, limit))
                .Union(await keys.ListAsync(RequestTargetStateMachine.KindName, begins, limit), StringComparer.Ordinal)
                .OrderBy(EffectStateMachine.KeyOf).Take(limit),
        ]),
    ];
}
