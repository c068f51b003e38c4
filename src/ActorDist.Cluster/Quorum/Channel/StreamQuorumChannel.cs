using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Sends frames over replica streams, and over Akka.Remote if the stream is not open or the frame is too large for it.</summary>
internal sealed class StreamQuorumChannel(IReplicaStreams streams, AkkaQuorumChannel fallback) : IQuorumChannel, IDisposable
{
    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        var carrier = new Schema.Carrier { From = frame.From, To = frame.To, Passenger = frame };
        if (!streams.IsConnected(to) || carrier.CalculateSize() > FrameLength.Max)
            fallback.Send(to, frame);
        else
            streams.Send(to, carrier);
    }

    /// <inheritdoc/>
    public void Dispose() => streams.Dispose();
}
