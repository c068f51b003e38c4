using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>Binary form of a <see cref="QuorumRecord"/>: the epoch, then the object.</summary>
internal static class QuorumRecordEncoding
{
    /// <summary>Encodes.</summary>
    public static byte[] Encode(QuorumRecord record)
    {
        var bytes = new byte[SpanWriter.SizeOf(record.Epoch) + VersionedObjectEncoding.SizeOf(record.Object)];
        var writer = new SpanWriter(bytes);
        writer.Unsigned(record.Epoch);
        VersionedObjectEncoding.Write(bytes.AsSpan(writer.Length), record.Object);
        return bytes;
    }

    /// <summary>Decodes.</summary>
    /// <exception cref="FormatException">The bytes are not a record.</exception>
    public static QuorumRecord Decode(ReadOnlySpan<byte> bytes) => DecodeInPlace(bytes.ToArray());

    /// <summary>Decodes without copying values. The buffer must not be modified afterwards.</summary>
    /// <exception cref="FormatException">The bytes are not a record.</exception>
    public static QuorumRecord DecodeInPlace(ReadOnlyMemory<byte> bytes)
    {
        var reader = new SpanReader(bytes.Span);
        var epoch = reader.Unsigned("record epoch");
        return new QuorumRecord(epoch, VersionedObjectEncoding.DecodeInPlace(bytes[reader.Position..]));
    }
}
