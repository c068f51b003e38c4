using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum.Reports;

/// <summary>Questions that any node answers about its own quorum replica.</summary>
internal static class QuorumReportProtocol
{
    /// <summary>Requests the replica's status. The reply is a <see cref="Report"/>.</summary>
    public sealed record AskReport : IQuorumMessage
    {
        private AskReport()
        {
        }

        public static AskReport Instance { get; } = new();
    }

    /// <summary>Answer to <see cref="AskReport"/>.</summary>
    public sealed record Report(QuorumReport Content) : IQuorumMessage;

    /// <summary>Requests a description of the local copy of an object. The reply is an <see cref="Inspection"/>.</summary>
    public sealed record Inspect(QuorumKey Key) : IQuorumMessage;

    /// <summary>Answer to <see cref="Inspect"/>.</summary>
    public sealed record Inspection(QuorumInspection Content) : IQuorumMessage;

    /// <summary>Runs anti-entropy with every other replica. The reply is <see cref="Repaired"/>.</summary>
    public sealed record Repair : IQuorumMessage
    {
        private Repair()
        {
        }

        public static Repair Instance { get; } = new();
    }

    /// <summary>Answer to <see cref="Repair"/>.</summary>
    public sealed record Repaired(QuorumRepair Content) : IQuorumMessage;

    /// <summary>Requests a page of stored objects. The reply is <see cref="Objects"/>.</summary>
    /// <param name="HintFor">Lists the hints for this replica, or the node's own objects if null.</param>
    /// <param name="After">The key to continue after. Empty for the first page.</param>
    /// <param name="Only">If not empty, lists only this key.</param>
    public sealed record ListObjects(ReplicaId? HintFor, string After, string Only = "") : IQuorumMessage;

    /// <summary>Answer to <see cref="ListObjects"/>: some objects in the order of their keys.</summary>
    /// <param name="Page">The objects.</param>
    /// <param name="IsLast">Whether no more follow.</param>
    /// <param name="Targets">The replicas for which the node keeps objects too.</param>
    /// <param name="Large">An object that follows the page and does not fit into one message.</param>
    public sealed record Objects(
        IReadOnlyList<QuorumProtocol.KeyedObject> Page, bool IsLast, IReadOnlyList<ReplicaId> Targets, LargeObject? Large) : IQuorumMessage;

    /// <summary>An encoded object that the node keeps ready for <see cref="ReadSlice"/>.</summary>
    public sealed record LargeObject(QuorumKey Key, long Id, int Length);

    /// <summary>Reads part of a large object. Answered with <see cref="Slice"/>.</summary>
    public sealed record ReadSlice(long Id, int Offset) : IQuorumMessage;

    /// <summary>The next bytes of a large object. Empty if the node no longer keeps it ready.</summary>
    public sealed record Slice(ReadOnlyMemory<byte> Bytes) : IQuorumMessage;
}
