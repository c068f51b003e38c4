namespace ActorDist.Cluster.Backups.Parts;

/// <summary>What a backup is to the cluster that restores it.</summary>
internal enum BackupOrigin
{
    /// <summary>Its own: versions compare.</summary>
    ThisCluster,

    /// <summary>Another cluster's.</summary>
    OtherCluster,

    /// <summary>Another cluster's, which was restored here to its end before.</summary>
    RestoredBefore,
}
