using System.Buffers;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>
/// One step of the commit protocol for one register. It is sent as a command body, with a first byte that no state machine uses. Steps are
/// idempotent per transaction, so retries and hedges need no deduplication.
/// </summary>
/// <param name="Kind">The step.</param>
/// <param name="Lock">The transaction's lock for this register. Commit, abort and forget need only its ID.</param>
/// <param name="Stamp">The register's stamp when the transaction read it.</param>
internal sealed record TransactionStep(StepKind Kind, TransactionLock Lock, Stamp Stamp)
{
    private const byte Mark = 0xFF;

    /// <summary>
    /// A sentinel in the list of spent IDs that encodes <see cref="Stamp.WasAbsent"/>. It cannot collide with a real
    /// ID, because real session numbers are odd.
    /// </summary>
    private static readonly OpId AbsentMark = new(ulong.MaxValue - 1, 1);

    /// <summary>Transactions that have finished on all participants. The register forgets them during this step.</summary>
    public IReadOnlyList<OpId> Spent { get; init; } = [];

    /// <summary>Whether a command's body is a step.</summary>
    public static bool Is(ReadOnlySpan<byte> body) => body.Length > 0 && body[0] == Mark;

    /// <summary>Reads the binary form.</summary>
    /// <exception cref="FormatException">The bytes are not a step.</exception>
    public static TransactionStep Decode(ReadOnlyMemory<byte> encoded)
    {
        var reader = new SpanReader(encoded.Span);
        reader.Byte("mark");
        var kind = (StepKind)reader.Byte("step");
        if (kind > StepKind.Forget)
            throw new FormatException($"step {(byte)kind} is not known to transactions");
        var stamp = new Stamp(reader.NonNegative("version"), reader.NonNegative("fence"));
        var held = LockEncoding.Read(ref reader, encoded);
        var spent = ReadSpent(ref reader);
        reader.End("step");
        var wasAbsent = spent.Remove(AbsentMark);
        return new TransactionStep(kind, held, stamp with { WasAbsent = wasAbsent }) { Spent = spent };
    }

    /// <summary>The binary form.</summary>
    public byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>();
        LockEncoding.Byte(buffer, Mark);
        LockEncoding.Byte(buffer, (byte)Kind);
        LockEncoding.Number(buffer, (ulong)Stamp.Version);
        LockEncoding.Number(buffer, (ulong)Stamp.Fence);
        LockEncoding.Write(buffer, Lock);
        foreach (var transaction in Spent)
            LockEncoding.Write(buffer, transaction);
        if (Stamp.WasAbsent)
            LockEncoding.Write(buffer, AbsentMark);
        return buffer.WrittenSpan.ToArray();
    }

    private static List<OpId> ReadSpent(ref SpanReader reader)
    {
        List<OpId> spent = [];
        while (reader.Remaining > 0)
            spent.Add(LockEncoding.ReadId(ref reader));
        return spent;
    }
}

/// <summary>The steps of the commit protocol.</summary>
internal enum StepKind : byte
{
    /// <summary>Vote for the transaction and hold its lock until it commits or aborts.</summary>
    Lock,

    /// <summary>Prevent a future vote for the transaction, unless the register has already voted.</summary>
    Deny,

    /// <summary>Apply the pending write, because every participant has voted.</summary>
    Commit,

    /// <summary>Release the lock, because a participant will never vote.</summary>
    Abort,

    /// <summary>Drop the commit marker, because no participant holds the transaction's lock any more.</summary>
    Forget,
}
