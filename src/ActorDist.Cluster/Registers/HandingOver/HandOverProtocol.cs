using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;

namespace ActorDist.Cluster.Registers.HandingOver;

/// <summary>The messages between the driver of a replica set change and the other nodes.</summary>
internal static class HandOverProtocol
{
    /// <summary>Starts a handover round if necessary, and requests its progress. The reply is <see cref="Stores"/>.</summary>
    /// <param name="Epoch">Epoch of the joint configuration.</param>
    /// <param name="Round">The round; 0 for none yet.</param>
    public sealed record HandOver(long Epoch, long Round) : IRegistersMessage;

    /// <summary>The reply to <see cref="HandOver"/>.</summary>
    /// <param name="Replica">The sender's replica ID.</param>
    /// <param name="Epoch">The epoch from the request.</param>
    /// <param name="Report">The combined progress of its stores.</param>
    public sealed record Stores(ReplicaId Replica, long Epoch, StoreReport Report) : IRegistersMessage;
}
