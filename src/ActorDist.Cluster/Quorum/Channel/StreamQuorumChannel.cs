using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>
/// Frames over streams like those of the registers' replicas, on connections of their own; large ones, which those do not carry, over
/// Akka.Remote in parts.
/// </summary>
/// <param name="streams">Streams that nobody else writes to.</param>
/// <param name="parts">For large frames.</param>
internal sealed class StreamQuorumChannel(IReplicaStreams streams, AkkaQuorumChannel parts) : IQuorumChannel, IDisposable
{
    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        var carrier = new Schema.Carrier { From = frame.From, To = frame.To, Passenger = frame };
        if (carrier.CalculateSize() > FrameLength.Max)
            parts.Send(to, frame);
        else
            streams.Send(to, carrier);
    }

    /// <inheritdoc/>
    public void Dispose() => streams.Dispose();
}
