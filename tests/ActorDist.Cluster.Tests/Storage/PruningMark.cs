using Google.Protobuf;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>
/// The bytes of Akka.DistributedData's pruning marker, to append to a serialized envelope. Akka has no public way to create one.
/// </summary>
internal static class PruningMark
{
    /// <summary>Encodes a marker.</summary>
    /// <param name="obsolete">The time at which the marker expires.</param>
    public static byte[] Of(DateTime obsolete) => Message(envelope => Put(envelope, 2, Message(mark =>
    {
        Put(mark, 1, Node(2551));
        Put(mark, 2, Node(2552));
        mark.WriteTag(3, WireFormat.WireType.Varint);
        mark.WriteBool(true);
        mark.WriteTag(5, WireFormat.WireType.Varint);
        mark.WriteSInt64(obsolete.Ticks);
    })));

    private static byte[] Node(uint port) => Message(node =>
    {
        Put(node, 1, Message(address =>
        {
            address.WriteTag(1, WireFormat.WireType.LengthDelimited);
            address.WriteString("127.0.0.1");
            address.WriteTag(2, WireFormat.WireType.Varint);
            address.WriteUInt32(port);
        }));
        node.WriteTag(2, WireFormat.WireType.Varint);
        node.WriteSInt32(7);
    });

    private static void Put(CodedOutputStream into, int field, byte[] message)
    {
        into.WriteTag(field, WireFormat.WireType.LengthDelimited);
        into.WriteBytes(ByteString.CopyFrom(message));
    }

    private static byte[] Message(Action<CodedOutputStream> write)
    {
        using var bytes = new MemoryStream();
        using (var output = new CodedOutputStream(bytes, leaveOpen: true))
            write(output);
        return bytes.ToArray();
    }
}
