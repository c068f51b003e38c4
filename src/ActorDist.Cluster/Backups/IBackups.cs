namespace ActorDist.Cluster.Backups;

/// <summary>Backups of everything that a cluster keeps, made while clients go on.</summary>
public interface IBackups
{
    /// <summary>Writes a backup of the whole cluster.</summary>
    /// <param name="to">Where to; left open.</param>
    /// <param name="progress">Told of every thousand.</param>
    /// <param name="cancellation">Ends it; what was written is no backup.</param>
    /// <exception cref="BackupException">Something could not be read.</exception>
    Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>Reads a backup to its end.</summary>
    /// <exception cref="BackupException">It is damaged or not whole.</exception>
    Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>
    /// Brings back what the cluster lacks. What it has in a later state, or has deleted since, stays. May be done again after a failure.
    /// </summary>
    /// <exception cref="BackupException">The backup is damaged or conflicts with the cluster's data, or a write failed.</exception>
    Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>Restores selected keys, overwrites current values, or only reports what would change.</summary>
    /// <exception cref="BackupException">The backup is damaged or lacks a selected key, or a write failed.</exception>
    Task<RestoreReport> RestoreAsync(Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not support restore options.");

    /// <summary>Lets restored scaling groups create and delete servers again. Call it after the clients have resent their requests.</summary>
    /// <param name="force">Finishes even if a group would delete servers.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="BackupException">The cluster still awaits its restore, servers would be deleted, or no majority answers.</exception>
    Task FinishRestoreAsync(bool force, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not hold scaling groups.");
}
