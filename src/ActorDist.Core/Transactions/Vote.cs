using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>A register's reply to a transaction step.</summary>
/// <param name="Kind">The result.</param>
/// <param name="Holder">With <see cref="VoteKind.Busy"/>, the conflicting transaction to wait for or resolve, if there is one.</param>
internal sealed record Vote(VoteKind Kind, TransactionLock? Holder = null)
{
    /// <summary>Reads the binary form.</summary>
    /// <exception cref="FormatException">The bytes are not a vote.</exception>
    public static Vote Decode(ReadOnlyMemory<byte> encoded)
    {
        var reader = new SpanReader(encoded.Span);
        var kind = (VoteKind)reader.Byte("vote");
        if (kind > VoteKind.Nothing)
            throw new FormatException($"vote {(byte)kind} is not known");
        var holder = reader.Remaining == 0 ? null : LockEncoding.Read(ref reader, encoded);
        reader.End("vote");
        return new Vote(kind, holder);
    }

    /// <summary>The binary form.</summary>
    public byte[] Encode() => Holder is null ? [(byte)Kind] : LockEncoding.Encode((byte)Kind, Holder with { Write = null });
}
