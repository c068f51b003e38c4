namespace ActorDist.Cluster.Backups;

/// <summary>A file in a node's backup folder.</summary>
/// <param name="Name">The file name.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="WrittenAt">When it was written or uploaded.</param>
internal sealed record StoredBackup(string Name, long Bytes, DateTimeOffset WrittenAt);
