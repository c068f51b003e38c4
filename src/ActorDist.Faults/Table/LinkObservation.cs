namespace ActorDist.Cluster.Faults.Table;

/// <summary>The traffic that one node has measured on one link and channel since start-up.</summary>
/// <param name="From">The link's sender.</param>
/// <param name="To">The link's receiver.</param>
/// <param name="SeenBy">The end that counted. The sender counts socket writes, and the receiver counts reads.</param>
/// <param name="Channel"><c>akka</c> for Akka.Remote, or <c>stream</c> for the replication streams.</param>
/// <param name="Rule">The link's rule on that node: <c>pass</c>, <c>cut</c>, or <c>slow</c> with its parameters.</param>
public sealed record LinkObservation(string From, string To, string SeenBy, string Channel, string Rule)
{
    /// <summary>Frames that passed.</summary>
    public long Passed { get; init; }

    /// <summary>The total size of the frames that passed.</summary>
    public long PassedBytes { get; init; }

    /// <summary>Frames that were lost because the link was cut.</summary>
    public long Dropped { get; init; }

    /// <summary>The total size of the dropped frames.</summary>
    public long DroppedBytes { get; init; }

    /// <summary>Frames that had to wait because the link was slow.</summary>
    public long Delayed { get; init; }

    /// <summary>The local time at which the last frame passed, or null if none has.</summary>
    public DateTimeOffset? LastPassedAt { get; init; }

    /// <summary>The local time at which the last frame was dropped, or null if none was.</summary>
    public DateTimeOffset? LastDroppedAt { get; init; }
}
