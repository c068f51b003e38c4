using ActorDist.Cluster.Serialization;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>Serializes the messages of <c>snapshots.proto</c>.</summary>
internal sealed class SnapshotSerializer : ProtobufSerializer
{
    public SnapshotSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("rq", SnapshotRequest.Parser, (SnapshotRequest request) => request, request => request);
        Bind("kw", KeyedWriteRequest.Parser, (KeyedWriteRequest request) => request, request => request);
        Bind("rp", SnapshotReply.Parser, (SnapshotReply reply) => reply, reply => reply);
    }

    /// <inheritdoc/>
    public override int Identifier => 1745;
}
