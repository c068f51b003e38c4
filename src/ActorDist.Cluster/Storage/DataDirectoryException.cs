namespace ActorDist.Cluster.Storage;

/// <summary>
/// The data directory is locked, belongs to another node, is damaged, or is not writable. The node prints the message, which gives the path
/// and the remedy, and exits.
/// </summary>
internal sealed class DataDirectoryException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Whether a restart would fail in the same way, so that a supervisor should not try one.</summary>
    internal bool NeedsOperator { get; init; }
}
