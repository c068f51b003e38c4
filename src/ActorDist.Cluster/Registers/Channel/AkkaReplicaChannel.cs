using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>Frames as messages of Akka.Remote, so that whatever cuts or slows links between nodes does so for the replicas too.</summary>
/// <param name="system">The node's actor system.</param>
/// <param name="directory">Tells which address has which disk.</param>
internal sealed class AkkaReplicaChannel(ActorSystem system, NodeDirectory directory) : IReplicaChannel
{
    private readonly ReplicaPeers _peers = new(system, directory, ReplicaChannelActor.Name);
    private readonly int _limit = FramePieces.MessageLimit(system);
    private long _frames;

    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        if (!_peers.TryGet(to, out var peer))
            return;

        // Earlier releases do not know parts, so a frame is cut only if it could not be sent whole.
        if (frame.CalculateSize() <= _limit)
        {
            peer.Tell(new ReplicaFrame(frame), ActorRefs.NoSender);
            return;
        }

        var size = Math.Min(_limit, FramePieces.PieceBytes);
        foreach (var piece in FramePieces.Cut(ReplicaWire.Decode(frame.From), ++_frames, frame.ToByteArray(), size))
            peer.Tell(new ReplicaPiece(piece), ActorRefs.NoSender);
    }
}
