namespace ActorDist.Cluster.Backups;

/// <summary>How <c>backup finish</c> treats groups that differ from the cloud.</summary>
internal enum FinishMode
{
    /// <summary>It fails, and changes nothing.</summary>
    Match,

    /// <summary>The groups keep the servers that run.</summary>
    Adopt,

    /// <summary>Like <see cref="Adopt"/>. Also moves orphans without a cluster ID, which could be another cluster's.</summary>
    AdoptUnmarked,

    /// <summary>The groups keep their sizes.</summary>
    Force,
}
