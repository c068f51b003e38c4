using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>
/// Kind <c>transaction</c>: a <see cref="TransactionResult"/> stored under its idempotency key. Only the transaction writes it.
/// </summary>
internal sealed class TransactionResultStateMachine : IStateMachine
{
    /// <summary>The key prefix: <c>transaction/NAME</c>.</summary>
    public const string KindName = "transaction";

    private const byte Format = 1;
    private const byte GetOperation = 0;
    private const byte RemoveOperation = 1;
    private const int HeadBytes = 2;

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <summary>The register key for an idempotency key.</summary>
    public static RegisterKey KeyOf(string name) => new(KindName, name);

    /// <summary>Reads the encoded result. The reply is empty if there is none.</summary>
    public static byte[] Get() => [Format, GetOperation];

    /// <summary>Removes the result if it was written in a period, or before it.</summary>
    public static byte[] Remove(long through)
    {
        var buffer = new byte[HeadBytes + SpanWriter.SizeOf((ulong)through)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Byte(RemoveOperation);
        writer.Unsigned((ulong)through);
        return buffer;
    }

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        if (reader.Byte("command format") != Format || reader.Byte("operation") is not (GetOperation or RemoveOperation))
            throw new FormatException($"the command is not known to kind '{KindName}'");
        if (body[1] == RemoveOperation)
            reader.NonNegative("period");
        reader.End("command");
        return body[1] == GetOperation;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        if (body.Span[1] == GetOperation)
            return Transition.Unchanged(current.Exists ? current.Content : default);

        // The period is checked here, so that a late removal cannot delete a newer result of the same key.
        var reader = new SpanReader(body.Span[HeadBytes..]);
        var hasExpired = current.Exists && TransactionResult.Decode(current.Content).Period <= reader.NonNegative("period");
        return hasExpired ? Transition.Deleted(default) : Transition.Unchanged(default);
    }
}
