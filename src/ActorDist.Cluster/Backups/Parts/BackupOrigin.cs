namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The source of a backup, relative to the cluster that restores it.</summary>
internal enum BackupOrigin
{
    /// <summary>This cluster wrote the backup, so versions are comparable.</summary>
    ThisCluster,

    /// <summary>Another cluster wrote the backup.</summary>
    OtherCluster,

    /// <summary>Another cluster wrote the backup, and this cluster has already restored all of it.</summary>
    RestoredBefore,
}
