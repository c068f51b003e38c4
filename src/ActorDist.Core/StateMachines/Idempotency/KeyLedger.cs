using System.Runtime.InteropServices;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Idempotency;

/// <summary>
/// The cluster-wide clock and count of idempotency records. Time advances in periods that a node has measured locally, so a wrong wall
/// clock cannot expire records early.
/// </summary>
/// <param name="Period">The number of elapsed periods.</param>
/// <param name="Count">The approximate number of records.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct KeyLedger(long Period, long Count)
{
    private const byte Format = 1;

    /// <summary>Decodes a ledger. Empty input gives the initial ledger.</summary>
    /// <exception cref="FormatException">The bytes are not a ledger of a known format.</exception>
    public static KeyLedger Decode(ReadOnlySpan<byte> encoded)
    {
        if (encoded.IsEmpty)
            return default;
        var reader = new SpanReader(encoded);
        var format = reader.Byte("ledger format");
        if (format != Format)
            throw new FormatException($"ledger format {format} is not known; this node reads format {Format}");
        var ledger = new KeyLedger(reader.NonNegative("period"), reader.NonNegative("count"));
        reader.End("ledger");
        return ledger;
    }

    /// <summary>The binary form.</summary>
    public byte[] Encode()
    {
        var buffer = new byte[1 + SpanWriter.SizeOf((ulong)Period) + SpanWriter.SizeOf((ulong)Count)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Unsigned((ulong)Period);
        writer.Unsigned((ulong)Count);
        return buffer;
    }
}
