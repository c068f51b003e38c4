namespace ActorDist.Cluster.Storage;

/// <summary>
/// The data directory is locked, belongs to another node, is damaged, or is not writable. The node prints the message, which gives the path
/// and the remedy, and exits.
/// </summary>
public sealed class DataDirectoryException(string message, Exception? cause = null) : Exception(message, cause);
