using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Broadcast;

/// <summary>Receives the output of a <see cref="CausalBroadcast"/>.</summary>
internal interface IBroadcastPort
{
    /// <summary>Sends a message to another member. It may be lost.</summary>
    void Send(ReplicaId to, BroadcastMessage message);

    /// <summary>Reports that a local operation is durable, so it will reach every surviving member.</summary>
    void Acknowledge(Dot dot);
}
