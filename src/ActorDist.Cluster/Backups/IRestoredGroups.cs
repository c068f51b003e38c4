namespace ActorDist.Cluster.Backups;

/// <summary>The scaling groups that change no server until the operator finishes a restore.</summary>
internal interface IRestoredGroups
{
    /// <summary>Whether a key of a backup is a scaling group.</summary>
    bool IsGroup(string key);

    /// <summary>Whether any group is on hold, or cannot be read.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    Task<bool> AnyHeldAsync(CancellationToken cancellation);

    /// <summary>Reports each difference from the cloud, and makes this cluster the owner of the held groups. Safe to repeat.</summary>
    /// <exception cref="BackupException">The cloud differs or does not answer, or no majority answers.</exception>
    Task TakeOverAsync(FinishMode mode, Action<CloudDifference>? report, CancellationToken cancellation);
}
