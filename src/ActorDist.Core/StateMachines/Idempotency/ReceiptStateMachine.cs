using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Receipts;

/// <summary>
/// Kind <c>receipt</c>: an idempotency record, keyed by operation ID. The first write wins, and the record normally stays until it expires.
/// </summary>
public sealed class ReceiptStateMachine : IStateMachine
{
    /// <summary>The key prefix.</summary>
    public const string KindName = "receipt";

    private const byte Format = 1;
    private const int HeadBytes = 2;

    private enum Operation : byte
    {
        Get,
        Write,
        Remove,
        Claim,
        Replace,
        Withdraw,
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>The key of an operation's idempotency record.</summary>
    public static RegisterKey KeyOf(OpId operation) => new(KindName, $"{operation.Session:x16}{operation.Sequence:x16}");

    /// <summary>Reads the encoded record. The reply is empty if there is none.</summary>
    public static byte[] Get() => [Format, (byte)Operation.Get];

    /// <summary>Writes the record unless one exists.</summary>
    public static byte[] Write(in Receipt receipt) => [Format, (byte)Operation.Write, .. receipt.Encode()];

    /// <summary>Writes the record unless one exists, and returns the stored record.</summary>
    public static byte[] Claim(in Receipt receipt) => [Format, (byte)Operation.Claim, .. receipt.Encode()];

    /// <summary>Replaces the record if it equals the expected one.</summary>
    public static byte[] Replace(in Receipt standing, in Receipt receipt)
    {
        var (old, changed) = (standing.Encode(), receipt.Encode());
        var length = new byte[SpanWriter.SizeOf((ulong)old.Length)];
        new SpanWriter(length).Unsigned((ulong)old.Length);
        return [Format, (byte)Operation.Replace, .. length, .. old, .. changed];
    }

    /// <summary>Removes the record if it equals the given one.</summary>
    public static byte[] Withdraw(in Receipt receipt) => [Format, (byte)Operation.Withdraw, .. receipt.Encode()];

    /// <summary>Removes the record if it was written in or before the given period.</summary>
    public static byte[] Remove(long through)
    {
        var buffer = new byte[HeadBytes + SpanWriter.SizeOf((ulong)through)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Byte((byte)Operation.Remove);
        writer.Unsigned((ulong)through);
        return buffer;
    }

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        var format = reader.Byte("command format");
        if (format != Format)
            throw new FormatException($"command format {format} is not known; this node reads format {Format}");
        var operation = (Operation)reader.Byte("operation");
        switch (operation)
        {
            case Operation.Write or Operation.Claim or Operation.Withdraw:
                _ = Receipt.Decode(body[HeadBytes..].ToArray());
                return false;
            case Operation.Replace:
                _ = Receipt.Decode(body[reader.Bytes("receipt", RegisterState.MaxContentBytes)].ToArray());
                _ = Receipt.Decode(body[reader.Position..].ToArray());
                return false;
            case Operation.Remove:
                reader.NonNegative("period");
                reader.End("command");
                return false;
            case Operation.Get:
                reader.End("command");
                return true;
            default:
                throw new FormatException($"operation {(byte)operation} is not known to kind '{KindName}'");
        }
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        switch ((Operation)body.Span[1])
        {
            case Operation.Write when !current.Exists:
                return Transition.Changed(body[HeadBytes..], default);
            case Operation.Claim:
                return current.Exists ? Transition.Unchanged(current.Content) : Transition.Changed(body[HeadBytes..], body[HeadBytes..]);
            case Operation.Replace when current.Exists:
                var replaced = new SpanReader(body.Span[HeadBytes..]);
                var old = body[HeadBytes..][replaced.Bytes("receipt", RegisterState.MaxContentBytes)];
                return current.Content.Span.SequenceEqual(old.Span)
                    ? Transition.Changed(body[(HeadBytes + replaced.Position)..], default)
                    : Transition.Unchanged(default);
            case Operation.Withdraw when current.Exists && current.Content.Span.SequenceEqual(body.Span[HeadBytes..]):
                return Transition.Deleted(default);
            case Operation.Remove when current.Exists:
                var reader = new SpanReader(body.Span[HeadBytes..]);
                return Receipt.Decode(current.Content).Period <= reader.NonNegative("period")
                    ? Transition.Deleted(default)
                    : Transition.Unchanged(default);
            case Operation.Get:
                return Transition.Unchanged(current.Content);
            default:
                return Transition.Unchanged(default);
        }
    }
}
