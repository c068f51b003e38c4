using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Idempotency;

/// <summary>
/// Kind <c>receipt-ledger</c>: the cluster's single <see cref="KeyLedger"/>. Every command returns the resulting ledger.
/// </summary>
internal sealed class KeyLedgerStateMachine : IStateMachine
{
    /// <summary>First part of the key.</summary>
    public const string KindName = "receipt-ledger";

    private const byte Format = 1;
    private const int HeadBytes = 2;

    private enum Operation : byte
    {
        Get,
        Add,
        Advance,
    }

    /// <summary>The key of the ledger's register.</summary>
    public static RegisterKey Key { get; } = new(KindName, "all");

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>Reads the ledger.</summary>
    public static byte[] Get() => Encode(Operation.Get);

    /// <summary>Adds to the count of idempotency records.</summary>
    public static byte[] Add(long written) => Encode(Operation.Add, written);

    /// <summary>Ends the given period and sets the record count. Has no effect if another node has already ended it.</summary>
    public static byte[] Advance(long from, long count) => Encode(Operation.Advance, from, count);

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        var format = reader.Byte("command format");
        if (format != Format)
            throw new FormatException($"command format {format} is not known; this node reads format {Format}");
        var operation = (Operation)reader.Byte("operation");
        if (operation > Operation.Advance)
            throw new FormatException($"operation {(byte)operation} is not known to kind '{KindName}'");

        // Get has no argument, Add has one, and Advance has two.
        var arguments = (int)operation;
        for (var i = 0; i < arguments; i++)
            reader.NonNegative("number");
        reader.End("command");
        return operation == Operation.Get;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var ledger = KeyLedger.Decode(current.Exists ? current.Content.Span : default);
        var reader = new SpanReader(body.Span[HeadBytes..]);
        var changed = ledger;
        switch ((Operation)body.Span[1])
        {
            case Operation.Add:
                changed = ledger with { Count = ledger.Count + reader.NonNegative("written") };
                break;
            case Operation.Advance when reader.NonNegative("period") == ledger.Period:
                changed = new KeyLedger(ledger.Period + 1, reader.NonNegative("count"));
                break;
        }

        var encoded = changed.Encode();
        return changed == ledger ? Transition.Unchanged(encoded) : Transition.Changed(encoded, encoded);
    }

    private static byte[] Encode(Operation operation, params ReadOnlySpan<long> numbers)
    {
        var size = HeadBytes;
        foreach (var number in numbers)
            size += SpanWriter.SizeOf((ulong)number);
        var buffer = new byte[size];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Byte((byte)operation);
        foreach (var number in numbers)
            writer.Unsigned((ulong)number);
        return buffer;
    }
}
