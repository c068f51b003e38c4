using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Event;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Sends frames over Akka.Remote, splitting large ones into pieces.</summary>
internal sealed class AkkaQuorumChannel(ActorSystem system, NodeDirectory directory) : IQuorumChannel
{
    private readonly ReplicaPeers _peers = new(system, directory, QuorumChannelActor.Name);
    private readonly ILoggingAdapter _log = Logging.GetLogger(system, typeof(AkkaQuorumChannel));
    private readonly int _pieceBytes = Math.Min(FramePieces.PieceBytes, FramePieces.MessageLimit(system));
    private long _frames = FramePieces.FirstNumber();

    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        if (!_peers.TryGet(to, out var peer))
            return;
        var size = frame.CalculateSize();
        if (size <= _pieceBytes)
        {
            peer.Tell(new QuorumFrame(frame), ActorRefs.NoSender);
            return;
        }

        if (size > FramePieces.MaxFrameBytes)
        {
            _log.Error(
                "A frame of {Size} bytes for replica {Replica} exceeds the limit of {Limit} and was not sent. Resolve the object's siblings",
                size, to, FramePieces.MaxFrameBytes);
            return;
        }

        foreach (var piece in FramePieces.Cut(ReplicaWire.Decode(frame.From), ++_frames, frame.ToByteArray(), _pieceBytes))
            peer.Tell(new QuorumPiece(piece), ActorRefs.NoSender);
    }
}
