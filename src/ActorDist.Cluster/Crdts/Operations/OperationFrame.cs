using System.Collections.Immutable;
using ActorDist.Core.Broadcast;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>A batch of broadcast messages between two replicas, serialized by <see cref="OperationSerializer"/>.</summary>
/// <param name="From">The sender's replica ID.</param>
/// <param name="Items">The messages, in order.</param>
internal sealed record OperationFrame(ReplicaId From, ImmutableArray<OperationFrame.Item> Items)
{
    /// <summary>An answer to <see cref="Question"/> with this many items may be incomplete.</summary>
    public const int MaxClocks = 4096;

    public ulong Lamport { get; init; }

    /// <summary>
    /// Creates an empty frame, which requests the clocks of objects that may be out of date on the sender.
    /// </summary>
    public static OperationFrame Question(ReplicaId from) => new(from, []);

    /// <summary>A broadcast message for one CRDT.</summary>
    internal sealed record Item(string Type, string Name, BroadcastMessage Message);
}
