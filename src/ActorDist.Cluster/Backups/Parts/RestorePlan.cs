namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The inputs that all entries of one restore share.</summary>
/// <param name="Origin">Which cluster wrote the backup.</param>
/// <param name="Ended">Every write in the backup happened before this time.</param>
/// <param name="Options">The operator's choices.</param>
internal sealed record RestorePlan(BackupOrigin Origin, DateTimeOffset Ended, RestoreOptions Options)
{
    /// <summary>Whether a restore of this file has begun before.</summary>
    public bool IsResumed { get; init; }

    /// <summary>Whether the cluster has served no client yet.</summary>
    public bool IsAwaited { get; init; }

    /// <summary>The lowest version of an overwritten register. A selective restore sets it instead of raising all registers.</summary>
    public long MinVersion { get; init; }

    /// <summary>An idempotency record does not name its CRDT, so any CRDT may depend on the records that the backup has.</summary>
    public Conflict CrdtConflict { get; init; } = Conflict.Independent;
}
