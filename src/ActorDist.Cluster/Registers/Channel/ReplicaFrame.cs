namespace ActorDist.Cluster.Registers.Channel;

/// <summary>A frame on its way over Akka.Remote.</summary>
/// <param name="Frame">The frame.</param>
internal sealed record ReplicaFrame(Schema.Frame Frame) : IRegistersMessage;

/// <summary>A part of a frame that exceeds Akka.Remote's frame size.</summary>
internal sealed record ReplicaPiece(Replicas.Schema.Piece Piece) : IRegistersMessage;
