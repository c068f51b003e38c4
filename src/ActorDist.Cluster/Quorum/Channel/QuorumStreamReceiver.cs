using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas.Streams;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Receives quorum frames that arrive over the replica streams.</summary>
internal sealed class QuorumStreamReceiver(QuorumActors actors) : ISharedStreamReceiver
{
    /// <inheritdoc/>
    public void Take(IReadOnlyList<ByteString> frames) => actors.Deliver(frames.Select(Schema.Frame.Parser.ParseFrom));
}
