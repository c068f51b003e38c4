using ActorDist.Core.Clocks;

namespace ActorDist.Core.Broadcast;

/// <summary>A broadcast operation with its causal dependencies.</summary>
/// <param name="Dot">Its unique ID, used for deduplication.</param>
/// <param name="Before">All operations that its origin had delivered, including its own. Every member must deliver them first (Birman,
/// Schiper and Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991, section 5.1).</param>
/// <param name="Payload">The CRDT-specific change, at most <see cref="BroadcastOptions.MaxPayload"/> bytes.</param>
public sealed record Operation(Dot Dot, VectorClock Before, ReadOnlyMemory<byte> Payload);
