using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Operations;

/// <summary>
/// An operation-based counter (Shapiro et al. 2011, specification 5). It cannot detect duplicates, so it requires exactly-once delivery.
/// Its state-based counterpart is <see cref="Counters.ResettableCounter"/> without resets.
/// </summary>
internal sealed class OperationCounter : IDelivery
{
    /// <summary>The value.</summary>
    public Int128 Value { get; private set; }

    /// <summary>Builds an operation that adds a signed amount, without applying it.</summary>
    /// <returns>The payload.</returns>
    public static byte[] Add(long amount)
    {
        var writer = new CrdtWriter();
        new Amount(amount).Write(writer);
        return writer.ToArray();
    }

    /// <inheritdoc/>
    public void Check(ReadOnlySpan<byte> payload) => Read(payload);

    /// <inheritdoc/>
    public void Deliver(Dot dot, ReadOnlySpan<byte> payload) => Value += Read(payload);

    /// <inheritdoc/>
    public byte[] Encode()
    {
        var writer = new CrdtWriter();
        writer.Unsigned((ulong)(Value >> 64));
        writer.Unsigned((ulong)Value);
        return writer.ToArray();
    }

    /// <inheritdoc/>
    public void Install(ReadOnlySpan<byte> state)
    {
        var reader = new CrdtReader(state);
        var (high, low) = (reader.Unsigned("counter"), reader.Unsigned("counter"));
        reader.End("counter");
        Value = unchecked((Int128)new UInt128(high, low));
    }

    private static long Read(ReadOnlySpan<byte> payload)
    {
        var reader = new CrdtReader(payload);
        var amount = Amount.Read(ref reader);
        reader.End("counter operation");
        return amount.Value;
    }
}
