namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The harm done if the cluster's own value stays in place of a backup entry, in rising order.</summary>
internal enum Conflict
{
    /// <summary>The entry can be restored, or has been.</summary>
    None,

    /// <summary>The entry is left out, and nothing else in the backup depends on it.</summary>
    Independent,

    /// <summary>A transaction or an idempotency record in the backup may depend on the entry.</summary>
    Dependent,

    /// <summary>The entry is one part of a set.</summary>
    Partial,
}
