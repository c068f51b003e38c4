using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>A group in the listing of <see cref="GroupCapacities"/>.</summary>
/// <param name="Group">The group, as <c>TENANT/ID</c>.</param>
/// <param name="Name">The name by which a request addresses the group now.</param>
/// <param name="Totals">The requests that it has applied.</param>
internal sealed record GroupCapacity(string Group, string Name, RequestTotals Totals)
{
    public static GroupCapacity Of(string group, GroupState state)
    {
        var tenant = group.Split('/')[0];
        var name = state.Configuration.Name;

        // A request would read the part before a slash as the tenant.
        var needsTenant = tenant is not GroupNames.UsualTenant || name.Contains('/', StringComparison.Ordinal);
        return new GroupCapacity(group, needsTenant ? $"{tenant}/{name}" : name, state.Totals);
    }
}
