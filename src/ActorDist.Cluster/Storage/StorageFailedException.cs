namespace ActorDist.Cluster.Storage;

/// <summary>
/// A write, sync or read failed, and the node must stop. After a failed fsync the kernel may have dropped the dirty pages, so a later
/// successful one would prove nothing.
/// </summary>
/// <param name="message">One line with the storage and the cause.</param>
/// <param name="mayHaveBeenWritten">Whether the failed write may be on disk after a restart.</param>
/// <param name="cause">The original error, if any.</param>
internal sealed class StorageFailedException(string message, bool mayHaveBeenWritten, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>
    /// True if the write was part of the failed commit, so its outcome is unknown until the storage is reopened. False if it was never
    /// attempted.
    /// </summary>
    public bool MayHaveBeenWritten { get; } = mayHaveBeenWritten;

    /// <summary>Whether the disk was full. A restart with free space then recovers all acknowledged writes.</summary>
    public bool IsFull => Message.Contains("No space left on device", StringComparison.Ordinal);

    internal static StorageFailedException Closed(string storage, Exception? cause = null) =>
        new($"The storage {storage} is closed.", mayHaveBeenWritten: false, cause);
}
