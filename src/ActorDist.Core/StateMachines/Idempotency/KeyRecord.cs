using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Idempotency;

/// <summary>An idempotency record: the result of a keyed operation, stored outside the register that it changed.</summary>
/// <param name="Request">The request's fingerprint (<see cref="KeyedRequest"/>).</param>
/// <param name="Version">The register's version after the operation.</param>
/// <param name="Reply">The state machine's reply.</param>
/// <param name="Period">When the record was written (<see cref="KeyLedger.Period"/>).</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct KeyRecord(ulong Request, long Version, ReadOnlyMemory<byte> Reply, long Period)
{
    private const byte Format = 1;

    /// <summary>Reads the binary form.</summary>
    /// <exception cref="FormatException">The bytes are not an idempotency record of a known format.</exception>
    public static KeyRecord Decode(ReadOnlyMemory<byte> encoded)
    {
        var reader = new SpanReader(encoded.Span);
        var format = reader.Byte("receipt format");
        if (format != Format)
            throw new FormatException($"receipt format {format} is not known; this node reads format {Format}");
        var period = reader.NonNegative("period");
        var request = reader.Fixed64("request");
        var version = reader.NonNegative("version");
        var reply = encoded[reader.Bytes("reply", RegisterState.MaxReplyBytes)];
        reader.End("receipt");
        return new KeyRecord(request, version, reply, period);
    }

    /// <summary>The binary form.</summary>
    public byte[] Encode()
    {
        var headBytes = 1 + SpanWriter.SizeOf((ulong)Period) + sizeof(ulong) + SpanWriter.SizeOf((ulong)Version);
        var buffer = new byte[headBytes + SpanWriter.SizeOfBytes(Reply.Length)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Unsigned((ulong)Period);
        writer.Fixed64(Request);
        writer.Unsigned((ulong)Version);
        writer.Bytes(Reply.Span);
        return buffer;
    }
}
