namespace ActorDist.Cluster.Storage;

/// <summary>
/// What people are told to do about a disk that has lost something. To put a copy back is no help: the node would vote with a memory that it
/// has not got.
/// </summary>
internal static class DiskAdvice
{
    /// <summary>The end of a sentence that says what is wrong.</summary>
    public const string StartEmpty =
        "start the node with an empty data directory and add it with 'replicas replace'. It will copy the data from the other replicas";

    /// <summary>The same where it is sure what is missing, so that a cluster that has no other replica can go on without it.</summary>
    public const string StartEmptyOrAccept =
        StartEmpty + " (a single-replica cluster can start with the remaining data: --set actordist.storage.accept-loss=on)";

    /// <summary>The whole sentence about a file that a later version has written.</summary>
    public static string UnknownVersion(string path, uint version, uint known) =>
        $"The file {path} has version {version}, but this node supports {known}. Start the version that wrote it.";
}
