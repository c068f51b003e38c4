namespace ActorDist.Autoscale.Groups;

/// <summary>Removes and protects individual servers.</summary>
internal static class ServerDecisions
{
    /// <summary>
    /// Treats a server that is already being removed as not found. Otherwise a repeat would decrement the desired size twice.
    /// </summary>
    public static GroupDecision Remove(GroupState group, GroupCommand.RemoveServer remove)
    {
        if (group.Servers.Find(remove.ServerId) is not { Doom: ServerDoom.None } server)
            return GroupDecision.Refused(GroupOutcome.NoSuchServer, group);
        if (remove.Purge && server.IsProtected)
            return GroupDecision.Refused(GroupOutcome.NotEmpty, group);
        if (!remove.Replace && group.Desired - 1 < group.Configuration.MinEntities)
            return GroupDecision.Refused(GroupOutcome.BelowMin, group);
        var doomed = server with { Doom = remove.Purge ? ServerDoom.Delete : ServerDoom.Disown };
        return GroupDecision.Done((group with
        {
            Desired = remove.Replace ? group.Desired : group.Desired - 1,
            Servers = group.Servers.Select(old => ReferenceEquals(old, server) ? doomed : old),
        }).Dirtied().Logged(remove.Stamp, ActivityKind.ServerRemoved, group.Desired, detail: remove.ServerId));
    }

    public static GroupDecision Protect(GroupState group, GroupCommand.Protect protect)
    {
        var named = protect.ServerIds.ToHashSet(StringComparer.Ordinal);
        if (!named.All(id => group.Servers.Find(id) is { Doom: ServerDoom.None }))
            return GroupDecision.Refused(GroupOutcome.NoSuchServer, group);

        // A scale-in may be waiting for a server to lose its protection.
        var releases = !protect.IsProtected && named.Any(id => group.Servers.Find(id)!.IsProtected);
        return GroupDecision.Done((releases ? group.Dirtied() : group) with
        {
            Servers = group.Servers.Select(
                server => named.Contains(server.Id) ? server with { IsProtected = protect.IsProtected } : server),
        });
    }
}
