namespace ActorDist.Lab.Soak.Workloads;

/// <summary>The time from which a restored or recovered cluster has its data, on the run's clock.</summary>
/// <param name="Began">When the backup began.</param>
/// <param name="Ended">When it ended. No later operation is in it.</param>
internal sealed record RestorePoint(long Began, long Ended)
{
    /// <summary>CRDT updates that a majority acknowledged before this time must be present.</summary>
    public long CrdtsUntil { get; init; } = Began;

    /// <summary>Quorum objects that were acknowledged before this time must be present.</summary>
    public long ObjectsUntil { get; init; } = Began;

    /// <summary>The replicas whose disks did not contribute.</summary>
    public IReadOnlyList<string> Missing { get; init; } = [];

    /// <summary>When the old cluster was lost. A restored session keeps its grants for at least one lease after that.</summary>
    public long Lost { get; init; }
}
