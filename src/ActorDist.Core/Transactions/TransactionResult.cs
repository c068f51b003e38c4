using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>
/// The result of a transaction with an idempotency key. The transaction writes it, so it exists only if the transaction committed.
/// </summary>
/// <param name="Request">The request's fingerprint (<see cref="KeyedRequest"/>).</param>
/// <param name="Period">When it was written (<see cref="ActorDist.Core.StateMachines.Idempotency.KeyLedger.Period"/>).</param>
/// <param name="Answer">The encoded reply.</param>
internal sealed record TransactionResult(ulong Request, long Period, ReadOnlyMemory<byte> Answer)
{
    private const byte Format = 1;

    /// <summary>Reads the binary form.</summary>
    /// <exception cref="FormatException">The bytes are not a result of a known format.</exception>
    public static TransactionResult Decode(ReadOnlyMemory<byte> encoded)
    {
        var reader = new SpanReader(encoded.Span);
        var format = reader.Byte("result format");
        if (format != Format)
            throw new FormatException($"result format {format} is not known; this node reads format {Format}");
        var request = reader.Fixed64("request");
        var period = reader.NonNegative("period");
        return new TransactionResult(request, period, encoded[reader.Position..]);
    }

    /// <summary>The binary form.</summary>
    public byte[] Encode()
    {
        var head = new byte[1 + sizeof(ulong) + SpanWriter.SizeOf((ulong)Period)];
        var writer = new SpanWriter(head);
        writer.Byte(Format);
        writer.Fixed64(Request);
        writer.Unsigned((ulong)Period);
        return [.. head, .. Answer.Span];
    }
}
