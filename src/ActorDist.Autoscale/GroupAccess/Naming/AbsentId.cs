namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>
/// The ID that no group, policy or webhook has. A name without a match resolves to it, so every node that reads the stored resolution
/// reaches nothing, whatever has that name by then.
/// </summary>
internal static class AbsentId
{
    public static Guid Value => Guid.AllBitsSet;

    /// <summary>The absent group in the tenant of a group reference.</summary>
    public static string GroupFor(string reference)
    {
        var slash = reference.IndexOf('/', StringComparison.Ordinal);
        var tenant = slash > 0 ? reference[..slash] : ActorDist.Autoscale.GroupAccess.Naming.GroupNames.UsualTenant;
        return $"{tenant}/{Value}";
    }

    public static bool IsGroup(string group) => group.EndsWith($"/{Value}", StringComparison.Ordinal);
}
