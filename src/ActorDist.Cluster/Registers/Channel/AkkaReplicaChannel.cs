using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>Sends frames over Akka.Remote, so that link faults in that transport also affect the replicas.</summary>
internal sealed class AkkaReplicaChannel(ActorSystem system, NodeDirectory directory) : IReplicaChannel
{
    private readonly ReplicaPeers _peers = new(system, directory, ReplicaChannelActor.Name);
    private readonly int _limit = FramePieces.MessageLimit(system);
    private long _frames = FramePieces.FirstNumber();

    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        if (!_peers.TryGet(to, out var peer))
            return;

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
