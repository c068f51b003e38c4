namespace ActorDist.NodeVerification.Workloads;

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

    /// <summary>When the restore began. A restored session keeps its grants for at least one lease after that.</summary>
    public long Restored { get; init; }

    /// <summary>Compares a restored number with its bounds during the backup. Returns the violation, or null.</summary>
    public static string? Outside(string what, long actual, long least, long most) =>
        actual < least || actual > most ? $"{what} is {actual}, but was {least} to {most} at the time of the backup" : null;
}
