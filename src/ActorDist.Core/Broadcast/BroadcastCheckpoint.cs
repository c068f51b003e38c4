using ActorDist.Core.Clocks;

namespace ActorDist.Core.Broadcast;

/// <summary>A saved state that lets the log drop the operations that produced it.</summary>
/// <param name="Delivered">The operations included in the state.</param>
/// <param name="Floor">The operations that have been removed from the log.</param>
/// <param name="State">The output of <see cref="IDelivery.Encode"/>, or null before the first checkpoint.</param>
internal sealed record BroadcastCheckpoint(VectorClock Delivered, VectorClock Floor, ReadOnlyMemory<byte>? State)
{
    /// <summary>The empty checkpoint of a new replica.</summary>
    public static BroadcastCheckpoint None { get; } = new(VectorClock.Empty, VectorClock.Empty, State: null);
}
