namespace ActorDist.Cluster.Backups;

/// <summary>Finds the scaling groups that may be too small after a restore, because resends arrived faster than the original requests.</summary>
internal interface IRejectedResends
{
    /// <summary>The groups whose cooldown has rejected a request since a Unix time in milliseconds.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    Task<IReadOnlyList<string>> FindAsync(long sinceMs, CancellationToken cancellation);
}
