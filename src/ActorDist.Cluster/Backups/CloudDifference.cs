namespace ActorDist.Cluster.Backups;

/// <summary>A scaling group on which a restored cluster and the cloud disagree.</summary>
/// <param name="Group">The group, as <c>TENANT/ID</c>.</param>
/// <param name="Name">Its name. For orphans, the prefix of their server names.</param>
/// <param name="Desired">Its desired size, or null if the cluster has no such group. Its servers are then orphans.</param>
/// <param name="Servers">The IDs of its servers in the cloud.</param>
internal sealed record CloudDifference(string Group, string Name, int? Desired, IReadOnlyList<string> Servers)
{
    /// <summary>For orphans, the group that was created again under their name and can adopt them.</summary>
    public string? Successor { get; init; }

    /// <summary>For orphans, whether they carry no cluster ID. They could then belong to an unrelated cluster.</summary>
    public bool IsUnmarked { get; init; }

    public string Kind => Desired is null ? "orphaned" : Servers.Count > Desired ? "surplus" : "missing";

    public override string ToString() => Desired is null
        ? $"'{Name}' ({Group}) has {Servers.Count} servers and is not in this cluster"
        : $"'{Name}' ({Group}) has {Servers.Count} servers and requires {Desired}";
}
