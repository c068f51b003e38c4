namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The inputs that all entries of one restore share.</summary>
/// <param name="Origin">Which cluster wrote the backup.</param>
/// <param name="Ended">Every write in the backup happened before this time.</param>
/// <param name="Options">The operator's choices.</param>
internal sealed record RestorePlan(BackupOrigin Origin, DateTimeOffset Ended, RestoreOptions Options);
