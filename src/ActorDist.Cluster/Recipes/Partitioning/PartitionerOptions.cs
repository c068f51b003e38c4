namespace ActorDist.Cluster.Recipes.Partitioning;

/// <summary>The options of a set partitioner.</summary>
/// <param name="DrainDeadline">How long an owner may take to release a moving item before it is revoked.</param>
/// <param name="AllocationTimeout">How long the member waits for all its items before it fails.</param>
public sealed record PartitionerOptions(TimeSpan DrainDeadline, TimeSpan AllocationTimeout)
{
    /// <summary>10 s to drain, a minute to allocate.</summary>
    public static PartitionerOptions Default { get; } = new(TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(1));

    /// <summary>Finishes the work on a moving item. The partitioner awaits it before releasing the item.</summary>
    public Func<OwnedItem, Task>? DrainAsync { get; init; }
}
