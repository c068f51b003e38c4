namespace ActorDist.Cluster.Backups;

/// <summary>A backup could not be written, verified or restored.</summary>
internal sealed class BackupException(string message, Exception? cause = null) : Exception(message, cause);
