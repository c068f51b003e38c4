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

    /// <summary>The wanted name, or one with a number if a request for it would reach a group of the user.</summary>
    /// <param name="node">Any node.</param>
    /// <param name="wanted">A bare name.</param>
    /// <param name="own">The names for which the caller has created a group.</param>
    /// <param name="cancellation">Ends the reads.</param>
    /// <exception cref="HttpRequestException">The node did not answer.</exception>
    public static async Task<string> ChooseAsync(NodeClient node, string wanted, ISet<string> own, CancellationToken cancellation)
    {
        var groups = await node.ListGroupsAsync(cancellation);
        var names = Enumerable.Range(2, groups.Count).Select(number => $"{wanted}-{number}").Prepend(wanted).ToList();
        return names.Find(IsOwn) ?? names.First(name => !groups.Any(group => group.Has(name)));

        bool IsOwn(string name) => own.Contains(name)
            && groups.Any(group => group.Has(name) && group.Group.StartsWith(DefaultTenant, StringComparison.Ordinal));
    }
}
