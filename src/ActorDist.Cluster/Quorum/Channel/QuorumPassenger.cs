using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Replicas.Streams;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Takes in the frames of other quorum replicas that came over the replicas' streams.</summary>
/// <param name="engine">Where to.</param>
internal sealed class QuorumPassenger(QuorumEngine engine) : IStreamPassenger
{
    /// <inheritdoc/>
    public void Take(IReadOnlyList<ByteString> frames) => engine.Run(
        new EngineInputs<QuorumEngine>([.. frames.Select(frame => ReceivedQuorumFrame.Decode(Schema.Frame.Parser.ParseFrom(frame)))]), maySync: true);
}
