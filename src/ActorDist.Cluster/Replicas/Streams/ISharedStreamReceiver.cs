using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Another store that sends its frames over the replica streams.</summary>
internal interface ISharedStreamReceiver
{
    /// <summary>Handles frames on the connection's thread. It may block only on the local disk.</summary>
    /// <exception cref="FormatException">A frame is malformed; its stream is closed.</exception>
    void Take(IReadOnlyList<ByteString> frames);
}
