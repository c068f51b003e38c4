namespace ActorDist.Cluster.Storage;

/// <summary>
/// Operator advice for a disk that has lost data. Restoring an old copy is unsafe, because the node would vote without its later promises.
/// </summary>
internal static class DiskAdvice
{
    /// <summary>The remedy to append to an error message.</summary>
    public const string StartEmpty =
        "start the node with an empty data directory and add it with 'replicas replace'. It will copy the data from the other replicas";

    /// <summary>The remedy if the extent of the loss is known, so that a single-replica cluster can accept it.</summary>
    public const string StartEmptyOrAccept =
        StartEmpty + " (a single-replica cluster can start with the remaining data: --set actordist.storage.accept-loss=on)";

    /// <summary>Returns the error for a file written by a newer version.</summary>
    public static string UnknownVersion(string path, uint version, uint known) =>
        $"The file {path} has version {version}, but this node supports {known}. Start the version that wrote it.";
}
