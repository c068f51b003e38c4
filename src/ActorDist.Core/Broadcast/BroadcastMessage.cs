using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Broadcast;

/// <summary>A message between members of a causal broadcast. It may be lost, duplicated or delayed.</summary>
internal abstract record BroadcastMessage
{
    private BroadcastMessage()
    {
    }

    /// <summary>A batch of new or requested operations.</summary>
    /// <param name="Items">At most <see cref="BroadcastOptions.MaxBatch"/>.</param>
    public sealed record Operations(ImmutableArray<Operation> Items) : BroadcastMessage;

    /// <summary>Acknowledges the operations that the sender has stored durably. A receiver that lacks some of them requests them.</summary>
    /// <param name="Epoch">The sender's configuration epoch. The acknowledgement counts only in that epoch.</param>
    /// <param name="Delivered">The sender's delivered operations.</param>
    public sealed record Have(long Epoch, VectorClock Delivered) : BroadcastMessage;

    /// <summary>Requests the operations that the sender has not delivered yet.</summary>
    public sealed record Want(VectorClock Delivered) : BroadcastMessage;

    /// <summary>The sender's full state, sent if the requested operations have been compacted.</summary>
    /// <param name="Delivered">The operations included in the state.</param>
    /// <param name="State">The output of <see cref="IDelivery.Encode"/>.</param>
    public sealed record Snapshot(VectorClock Delivered, ReadOnlyMemory<byte> State) : BroadcastMessage;
}
