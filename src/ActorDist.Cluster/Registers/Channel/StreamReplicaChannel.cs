using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>Sends frames over replica streams, and over Akka.Remote to replicas whose stream is not open.</summary>
internal sealed class StreamReplicaChannel(IReplicaStreams streams, AkkaReplicaChannel fallback) : IReplicaChannel, IDisposable
{
    /// <inheritdoc/>
    public void Send(ReplicaId to, Schema.Frame frame)
    {
        if (streams.IsConnected(to))
            streams.Send(to, frame);
        else
            fallback.Send(to, frame);
    }

    /// <inheritdoc/>
    public void Dispose() => streams.Dispose();
}
