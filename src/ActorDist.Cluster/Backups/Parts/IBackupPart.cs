namespace ActorDist.Cluster.Backups.Parts;

/// <summary>A store's part in backups.</summary>
internal interface IBackupPart
{
    /// <summary>How many entries may be restored at a time.</summary>
    int RestoresAtOnce { get; }

    /// <summary>Everything that the whole cluster has in it.</summary>
    /// <exception cref="BackupException">It cannot be read.</exception>
    IAsyncEnumerable<Schema.Entry> ReadAsync(CancellationToken cancellation);

    /// <summary>Whether an entry is one of its own.</summary>
    bool Has(Schema.Entry entry);

    /// <summary>Looks whether an entry can be restored.</summary>
    /// <exception cref="FormatException">It cannot.</exception>
    void Check(Schema.Entry entry);

    /// <summary>Brings an entry back, unless the cluster knows better.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="origin">Whose backup it is.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <returns>Whether it was taken over.</returns>
    /// <exception cref="BackupException">It could not be written.</exception>
    Task<bool> RestoreAsync(Schema.Entry entry, BackupOrigin origin, CancellationToken cancellation);
}
