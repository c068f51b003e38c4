namespace ActorDist.Cluster.Health;

/// <summary>The latest probe of one entity type's shards.</summary>
/// <param name="Type">The entity type.</param>
/// <param name="Shards">How many shards it has.</param>
/// <param name="HasCoordinator">Whether the coordinator answered this node's region.</param>
/// <param name="Unallocated">The shards that no region runs. Null if a region or the coordinator did not answer.</param>
/// <param name="At">The time of the probe, in milliseconds.</param>
internal sealed record RegionHealth(string Type, int Shards, bool HasCoordinator, int? Unallocated, long At)
{
    /// <summary>
    /// How long shard allocation may make no progress before it counts as stalled. Every failover and rebalance leaves shards unallocated
    /// briefly.
    /// </summary>
    private const long StallMs = 5000;

    /// <summary>The shards that this node runs, if known.</summary>
    public int? Hosted { get; init; }

    public bool IsComplete => Unallocated == 0;

    public bool IsStalled => (!HasCoordinator || Unallocated > 0) && At - Since >= StallMs;

    private long Since { get; init; } = At;

    public RegionHealth After(RegionHealth? last) =>
        last is not null && (last.HasCoordinator, last.Unallocated) == (HasCoordinator, Unallocated) ? this with { Since = last.Since } : this;

    public HealthFinding Finding(int members, int minMembers) => new(
        "sharding",
        HealthStatus.Critical,
        HasCoordinator ? $"{Unallocated} of {Shards} {Type} shards are unallocated." : $"The coordinator of the {Type} shards does not answer.",
        members < minMembers
            ? $"Akka allocates no shards until akka.cluster.min-nr-of-members = {minMembers} nodes are up. Start more nodes, or remove that setting."
            : "The coordinator runs on the oldest member. Check that node and its log.");
}
