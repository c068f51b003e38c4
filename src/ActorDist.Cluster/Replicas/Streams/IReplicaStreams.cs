using ActorDist.Core.Consensus;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Streams from this replica to each other one. May lose frames; must not block.</summary>
internal interface IReplicaStreams : IDisposable
{
    /// <summary>Whether the stream to a replica is open. If not, the caller sends over Akka.Remote while the stream connects.</summary>
    bool IsConnected(ReplicaId to);

    /// <summary>Sends a frame, which must not change afterwards. It is lost if the stream is not open.</summary>
    void Send(ReplicaId to, IMessage frame);
}
