namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The consequence of keeping the cluster's value instead of a backup entry, from least to most severe.</summary>
internal enum Conflict
{
    /// <summary>The entry can be restored, or has been.</summary>
    None,

    /// <summary>The entry is left out, and nothing else in the backup depends on it.</summary>
    Independent,

    /// <summary>A transaction or an idempotency record in the backup may depend on the entry.</summary>
    Dependent,

    /// <summary>The entry holds only part of a large set that is split across several backup entries.</summary>
    Partial,
}
