using ActorDist.Harness.Clients;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>Finds the group that a scaling request means, by the same rule as a node.</summary>
internal static class GroupNames
{
    private const string DefaultTenant = "default/";

    /// <summary>A bare name means the group of the tenant default, or else that of the only tenant that has one.</summary>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public static async Task<SeenGroup?> FindAsync(NodeClient node, string name, CancellationToken cancellation)
    {
        if (name.Contains('/', StringComparison.Ordinal))
            return await node.GroupAsync(name, cancellation);
        if (await node.GroupAsync(DefaultTenant + name, cancellation) is { } own)
            return own;

        var named = (await node.ListGroupsAsync(cancellation)).Where(group => group.Has(name)).ToList();
        return named is [var only] ? await node.GroupAsync(only.Group, cancellation) : null;
    }

    /// <summary>The wanted name, or one with a number if a request for it would reach another tenant's group.</summary>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public static async Task<string> InDefaultTenantAsync(NodeClient node, string wanted, CancellationToken cancellation)
    {
        if (await node.GroupAsync(DefaultTenant + wanted, cancellation) is not null)
            return wanted;

        var others = (await node.ListGroupsAsync(cancellation))
            .Where(group => !group.Group.StartsWith(DefaultTenant, StringComparison.Ordinal))
            .ToList();
        var names = Enumerable.Range(2, others.Count).Select(number => $"{wanted}-{number}").Prepend(wanted);
        return names.First(name => !others.Exists(group => group.Has(name)));
    }
}
