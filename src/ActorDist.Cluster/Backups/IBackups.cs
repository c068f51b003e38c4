namespace ActorDist.Cluster.Backups;

/// <summary>Backs up and restores all cluster data while clients keep writing.</summary>
public interface IBackups
{
    /// <summary>Writes a backup of the whole cluster.</summary>
    /// <param name="to">The destination stream, which is left open.</param>
    /// <param name="progress">Notified every 1,000 entries.</param>
    /// <param name="cancellation">Cancels the backup. The partial output is unusable.</param>
    /// <exception cref="BackupException">Some data could not be read.</exception>
    Task<BackupReport> SaveAsync(Stream to, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>Writes a backup that records the idempotency key of its request, so that a retry can recognize the file.</summary>
    internal Task<BackupReport> SaveAsync(Stream to, string? key, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        SaveAsync(to, progress, cancellation);

    /// <summary>Verifies a backup by reading all of it.</summary>
    /// <exception cref="BackupException">The backup is damaged or incomplete.</exception>
    Task<BackupReport> CheckAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>Restores the keys that the cluster lacks. Later writes and deletions are kept. Safe to retry after a failure.</summary>
    /// <exception cref="BackupException">The backup is damaged or conflicts with the cluster's data, or a write failed.</exception>
    Task<RestoreReport> RestoreAsync(Stream from, IProgress<BackupProgress>? progress, CancellationToken cancellation);

    /// <summary>Restores selected keys, overwrites current values, or only reports what would change.</summary>
    /// <exception cref="BackupException">The backup is damaged or lacks a selected key, or a write failed.</exception>
    Task<RestoreReport> RestoreAsync(Stream from, RestoreOptions options, IProgress<BackupProgress>? progress, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not support restore options.");

    /// <summary>Takes the restored groups' servers over from the backup's cluster. Let the clients resend their requests first.</summary>
    /// <param name="force">Finishes even if the groups differ from the cloud.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="BackupException">The cluster still awaits its restore, the cloud differs, or no majority answers.</exception>
    Task FinishRestoreAsync(bool force, CancellationToken cancellation) =>
        throw new NotSupportedException($"{GetType().Name} does not hold scaling groups.");
}
