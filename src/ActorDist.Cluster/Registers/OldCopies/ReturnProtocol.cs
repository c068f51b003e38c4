using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>The messages that detect an old copy of a disk.</summary>
internal static class ReturnProtocol
{
    /// <summary>A voting node's announcement of its disk's write position.</summary>
    public sealed record Told(ReplicaId Disk, DiskMark Mark, long Generation) : IRegistersMessage;

    /// <summary>Offers the sender's evidence, and asks for the receiver's. The reply is <see cref="Compared"/>.</summary>
    public sealed record Compare(Member From, DiskReport Report, IReadOnlyList<KnownMark> Marks) : IRegistersMessage;

    /// <summary>The reply to <see cref="Compare"/>.</summary>
    /// <param name="From">The responder.</param>
    /// <param name="Report">The responder's own disk.</param>
    /// <param name="Marks">The responder's evidence.</param>
    /// <param name="OtherProcess">The address of another reachable process with the requester's disk, or null.</param>
    public sealed record Compared(Member From, DiskReport Report, IReadOnlyList<KnownMark> Marks, string? OtherProcess) : IRegistersMessage;
}
