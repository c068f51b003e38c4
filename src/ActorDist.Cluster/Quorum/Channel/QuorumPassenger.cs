using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas.Streams;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Takes in the frames of other quorum replicas that came over the replicas' streams.</summary>
/// <param name="actors">Where to.</param>
internal sealed class QuorumPassenger(QuorumActors actors) : IStreamPassenger
{
    /// <inheritdoc/>
    public void Take(IReadOnlyList<ByteString> frames) => actors.Deliver(frames.Select(Schema.Frame.Parser.ParseFrom));
}
