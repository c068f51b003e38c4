using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.RollbackCheck;

/// <summary>The messages that detect a disk that was rolled back to an older copy.</summary>
internal static class ReturnProtocol
{
    /// <summary>An active node's announcement of its disk's write position.</summary>
    public sealed record Told(ReplicaId Disk, DiskMark Mark) : IRegistersMessage;

    /// <summary>
    /// A starting node's request to check its disk against the last announced position. The reply is <see cref="Compared"/>.
    /// </summary>
    public sealed record Compare(ReplicaId Disk, DiskMark Mark) : IRegistersMessage;

    /// <summary>The reply to <see cref="Compare"/>.</summary>
    /// <param name="Disk">The responder's replica ID.</param>
    /// <param name="Name">The responder's name.</param>
    /// <param name="Lacks">Describes how the requester's disk is behind, or null if it is current.</param>
    /// <param name="Others">The positions that the responder knows for all disks.</param>
    public sealed record Compared(ReplicaId Disk, string Name, string? Lacks, IReadOnlyList<KeyValuePair<ReplicaId, DiskMark>> Others) : IRegistersMessage;
}
