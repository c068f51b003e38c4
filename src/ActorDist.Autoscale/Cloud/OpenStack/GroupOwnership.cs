namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Derives a group's owner from the marks of its servers, because Nova stores nothing per group. The mark with the most takeovers wins.
/// So one write moves the whole group, even if Nova refuses to change some servers.
/// </summary>
internal sealed class GroupOwnership
{
    public GroupOwnership(IEnumerable<CloudServer> servers, string cluster)
    {
        var existing = servers.Where(server => server.Status is not (ServerStatus.Deleted or ServerStatus.SoftDeleted)).ToList();
        // A tie goes to the other cluster, so that both stop.
        var newest = existing.Select(server => server.Owner).OfType<OwnerMark>().MaxBy(mark => (mark.Takeovers, !mark.IsOf(cluster)))
            ?? new OwnerMark(cluster, cluster);
        OtherOwner = newest.IsOf(cluster) ? null : newest.Cluster;
        Mark = OtherOwner is null ? newest : new OwnerMark(cluster, newest.First, newest.Takeovers + 1);
        IsUnmarked = existing.Count > 0 && existing.TrueForAll(server => server.Owner is null);
        Markable = existing.FindAll(server => server.Owner != Mark && AcceptsMetadata(server.Status));
    }

    /// <summary>The other cluster that owns the group, or null.</summary>
    public string? OtherOwner { get; }

    /// <summary>Whether the group has servers, and none has a mark. Every cluster then takes it for its own.</summary>
    public bool IsUnmarked { get; }

    /// <summary>The mark that makes the group this cluster's, or keeps it so.</summary>
    public OwnerMark Mark { get; }

    /// <summary>The servers that lack that mark and whose status lets Nova write it.</summary>
    public IReadOnlyList<CloudServer> Markable { get; }

    private static bool AcceptsMetadata(ServerStatus status) =>
        status is ServerStatus.Active or ServerStatus.Paused or ServerStatus.Suspended or ServerStatus.Shutoff;
}
