using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Another capability whose frames travel over the replicas' streams.</summary>
internal interface IStreamPassenger
{
    /// <summary>Takes frames in, on the thread of their connection; may wait for this node's disk, but for nothing else.</summary>
    /// <exception cref="FormatException">A frame is malformed; its stream is closed.</exception>
    void Take(IReadOnlyList<ByteString> frames);
}
