using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.StateMachines.Idempotency;

/// <summary>
/// Kind <c>receipt</c>: an idempotency record, keyed by operation ID. The first write wins, and the record normally stays until it expires.
/// </summary>
internal sealed class KeyRecordStateMachine : IStateMachine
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
    public static byte[] Write(in KeyRecord receipt) => [Format, (byte)Operation.Write, .. receipt.Encode()];

    /// <summary>Writes the record unless one exists, and returns the stored record.</summary>
    public static byte[] Claim(in KeyRecord receipt) => [Format, (byte)Operation.Claim, .. receipt.Encode()];

    /// <summary>Replaces the record if it equals the expected one.</summary>
    public static byte[] Replace(in KeyRecord standing, in KeyRecord receipt)
    {
        var expected = standing.Encode();
        var length = new byte[SpanWriter.SizeOf((ulong)expected.Length)];
        new SpanWriter(length).Unsigned((ulong)expected.Length);
        return [Format, (byte)Operation.Replace, .. length, .. expected, .. receipt.Encode()];
    }

    /// <summary>Removes the record if it equals the given one.</summary>
    public static byte[] Withdraw(in KeyRecord receipt) => [Format, (byte)Operation.Withdraw, .. receipt.Encode()];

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
                _ = KeyRecord.Decode(body[HeadBytes..].ToArray());
                return false;
            case Operation.Replace:
                _ = KeyRecord.Decode(body[reader.Bytes("receipt", RegisterState.MaxContentBytes)].ToArray());
                _ = KeyRecord.Decode(body[reader.Position..].ToArray());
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
        var argument = body[HeadBytes..];
        return (Operation)body.Span[1] switch
        {
            Operation.Get => Transition.Unchanged(current.Content),
            Operation.Write when !current.Exists => Transition.Changed(argument, default),
            Operation.Claim when !current.Exists => Transition.Changed(argument, argument),
            Operation.Claim => Transition.Unchanged(current.Content),
            Operation.Replace when current.Exists => ReplaceIfEqual(current.Content.Span, argument),
            Operation.Withdraw when current.Exists && current.Content.Span.SequenceEqual(argument.Span) => Transition.Deleted(default),
            Operation.Remove when current.Exists && HasExpired(current.Content, argument.Span) => Transition.Deleted(default),
            _ => Transition.Unchanged(default),
        };
    }

    private static Transition ReplaceIfEqual(ReadOnlySpan<byte> stored, ReadOnlyMemory<byte> argument)
    {
        var reader = new SpanReader(argument.Span);
        var expected = argument[reader.Bytes("receipt", RegisterState.MaxContentBytes)];
        if (!stored.SequenceEqual(expected.Span))
            return Transition.Unchanged(default);
        return Transition.Changed(argument[reader.Position..], default);
    }

    /// <summary>The period is checked here, so that a late removal cannot delete a newer record of the same key.</summary>
    private static bool HasExpired(ReadOnlyMemory<byte> stored, ReadOnlySpan<byte> argument) =>
        KeyRecord.Decode(stored).Period <= new SpanReader(argument).NonNegative("period");
}
