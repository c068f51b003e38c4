namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Verifies and restores the backup entries of one store.</summary>
internal interface IBackupPart
{
    /// <summary>How many entries may be restored at a time.</summary>
    int RestoresAtOnce { get; }

    /// <summary>Whether the entry belongs to this store.</summary>
    bool Has(Schema.Entry entry);

    /// <summary>Validates an entry.</summary>
    /// <exception cref="FormatException">The entry cannot be restored.</exception>
    void Check(Schema.Entry entry);

    /// <summary>False for a tombstone.</summary>
    bool HasValue(Schema.Entry entry) => true;

    /// <summary>Compares an entry from another cluster with the current data. Changes nothing.</summary>
    Task<Conflict> ConflictAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation) => Task.FromResult(Conflict.None);

    /// <summary>Restores an entry. A dry run only predicts the action.</summary>
    /// <exception cref="BackupException">It could not be written.</exception>
    Task<RestoreAction> RestoreAsync(Schema.Entry entry, RestorePlan plan, CancellationToken cancellation);

    /// <summary>The effects that restoring an entry would have outside the cluster.</summary>
    Task<IReadOnlyList<string>> EffectsAsync(Schema.Entry entry, CancellationToken cancellation) => Task.FromResult<IReadOnlyList<string>>([]);
}
