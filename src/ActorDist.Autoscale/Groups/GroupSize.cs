namespace ActorDist.Autoscale.Groups;

/// <summary>
/// Explains why a group differs from its desired size although convergence has nothing left to do. Every view of a group uses it, so that
/// none calls such a group converged.
/// </summary>
internal static class GroupSize
{
    /// <summary>The number of servers above the desired size that scale-in may not delete.</summary>
    public static int ProtectedSurplus(GroupState group) => Math.Max(0, Protected(group) - group.Desired);

    /// <summary>The lasting difference from the desired size, or null if there is none.</summary>
    public static string? Mismatch(GroupState group) => SurplusNote(ProtectedSurplus(group)) ?? Shortfall(group);

    /// <summary>A word or phrase for the progress of convergence.</summary>
    public static string Progress(GroupState group) => (group.IsDirty, Mismatch(group)) switch
    {
        (true, null) => "converging",
        (true, var mismatch) => $"converging, {mismatch}",
        (false, null) => "converged",
        (false, var mismatch) => mismatch,
    };

    public static string? SurplusNote(int surplus) => surplus switch
    {
        0 => null,
        1 => "1 surplus server is protected from deletion",
        _ => $"{surplus} surplus servers are protected from deletion",
    };

    public static string ShortfallNote(int running, int desired) => $"only {running} of {desired} servers run";

    /// <summary>Names the protected servers that keep a group from becoming empty. Null if there are none.</summary>
    public static string? ProtectionNote(GroupState group) => group.Servers.Items.Count(server => server.IsProtected) switch
    {
        0 => null,
        1 => "1 server is protected from scale-in",
        var count => $"{count} servers are protected from scale-in",
    };

    /// <summary>Convergence neither waits for a suspended server nor replaces it.</summary>
    private static string? Shortfall(GroupState group)
    {
        var active = group.Active.Count();
        return !group.IsDirty && active < group.Desired ? ShortfallNote(active, group.Desired) : null;
    }

    /// <summary>A forced deletion ignores protection, and a failed server does not count toward the size.</summary>
    private static int Protected(GroupState group) => group.Status == GroupStatus.Deleting
        ? 0
        : group.Servers.Items.Count(server => server.IsProtected && ConvergenceDecisions.Counts(server));
}
