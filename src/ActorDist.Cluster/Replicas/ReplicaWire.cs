using ActorDist.Core.Consensus;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas;

/// <summary>Protobuf conversions shared by the replica protocols.</summary>
internal static class ReplicaWire
{
    public static Schema.ReplicaId Encode(ReplicaId id) => new() { High = id.High, Low = id.Low };

    public static ReplicaId Decode(Schema.ReplicaId? id) => id is null ? default : new ReplicaId(id.High, id.Low);

    /// <summary>Wraps memory that will not change.</summary>
    public static ByteString Share(ReadOnlyMemory<byte> bytes) => UnsafeByteOperations.UnsafeWrap(bytes);
}
