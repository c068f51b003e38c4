namespace ActorDist.Cluster.Storage;

/// <summary>A node's identity, as stored in its data directory.</summary>
/// <param name="Name">The node name that the directory was created for, such as n1.</param>
/// <param name="DiskId">The directory's unique ID.</param>
/// <param name="Incarnation">The number of starts on this directory, from 1. It is durably incremented first at each start, and keeps
/// ballots and dots unique across restarts.</param>
/// <param name="ClusterId">The cluster that the directory belongs to, or null before it joins one.</param>
internal sealed record NodeIdentity(string Name, DiskId DiskId, long Incarnation, string? ClusterId)
{
    private readonly long? _start;

    /// <summary>
    /// A number that rises with each start, even on a new disk: the Unix time in milliseconds, or the previous value plus one if that is
    /// higher. Equal to the incarnation until <see cref="DataDirectory.CountStart"/> is called.
    /// </summary>
    public long Start
    {
        get => _start ?? Incarnation;
        init => _start = value;
    }
}
