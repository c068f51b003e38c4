namespace ActorDist.Cluster.Backups;

/// <summary>Compares the scaling groups of a restored cluster with the cloud, which has outlived the lost cluster.</summary>
internal interface IRestoredGroups
{
    /// <summary>Releases the groups that need no decision by the operator. Returns whether any others remain.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    Task<bool> ReleaseMatchingAsync(CancellationToken cancellation);

    /// <summary>Lists the held groups that would create or delete servers, and the servers that belong to no group.</summary>
    /// <exception cref="BackupException">No majority answers, or the cloud does not.</exception>
    Task<IReadOnlyList<CloudDifference>> CompareAsync(CancellationToken cancellation);

    /// <summary>Makes the groups require the servers that run. If it fails, compare again and repeat it.</summary>
    /// <inheritdoc cref="CompareAsync"/>
    Task AdoptAsync(IReadOnlyList<CloudDifference> differences, CancellationToken cancellation);
}
