namespace ActorDist.Cluster.Backups.Parts;

/// <summary>A family of CRDTs in a backup.</summary>
internal interface ICrdtPart : IBackupPart
{
    /// <summary>Lists the entries that exist now, without reading them. The parts of a set share a name. A deleted CRDT reads as null.</summary>
    Task<IEnumerable<(string Name, Func<Task<Schema.Entry?>> ReadAsync)>> ListAsync(CancellationToken cancellation);
}
