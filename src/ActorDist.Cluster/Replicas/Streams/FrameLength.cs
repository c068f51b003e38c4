using System.Buffers.Binary;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The length prefix of a frame on a stream.</summary>
internal static class FrameLength
{
    /// <summary>Bytes of the length itself.</summary>
    public const int Size = sizeof(int);

    /// <summary>
    /// The maximum frame size: four times the sender's batching threshold, which leaves space for one more large message.
    /// </summary>
    public const int Max = 1024 * 1024;

    public static void Write(Span<byte> to, int length) => BinaryPrimitives.WriteInt32LittleEndian(to, length);

    /// <exception cref="FormatException">No frame has that length.</exception>
    public static int Read(ReadOnlySpan<byte> from) => BinaryPrimitives.ReadInt32LittleEndian(from) switch
    {
        var length and > 0 and <= Max => length,
        var length => throw new FormatException($"a frame of {length} bytes; the limit is {Max}"),
    };
}
