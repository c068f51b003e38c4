using System.Buffers;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>
/// What may be asked of one register for a transaction. A step travels as the body of a command, of any kind of register: its first byte is none that
/// a kind's own commands begin with. Steps are idempotent by the transaction, so copies, hedges and retries need no memory.
/// </summary>
/// <param name="Kind">What is asked.</param>
/// <param name="Lock">The transaction, as this register is to know it. To settle and to forget, its identity is enough.</param>
/// <param name="Stamp">As the transaction saw this register.</param>
public sealed record TransactionStep(StepKind Kind, TransactionLock Lock, Stamp Stamp)
{
    private const byte Mark = 0xFF;

    /// <summary>Carries <see cref="Stamp.WasAbsent"/> among the spent IDs, where older nodes ignore it. Real IDs have odd sessions.</summary>
    private static readonly OpId AbsentMark = new(ulong.MaxValue - 1, 1);

    /// <summary>Transactions that are over everywhere, which the register forgets along with this step.</summary>
    public IReadOnlyList<OpId> Spent { get; init; } = [];

    /// <summary>Whether a command's body is a step.</summary>
    public static bool Is(ReadOnlySpan<byte> body) => body.Length > 0 && body[0] == Mark;

    /// <summary>Reads the binary form.</summary>
    /// <exception cref="FormatException">The bytes are no step.</exception>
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
        var step = new TransactionStep(kind, held, stamp with { WasAbsent = spent.Remove(AbsentMark) }) { Spent = spent };
        reader.End("step");
        return step;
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

/// <summary>What is asked of a register for a transaction.</summary>
public enum StepKind : byte
{
    /// <summary>Vote for it: hold the lock until it is settled.</summary>
    Lock,

    /// <summary>Never vote for it, unless you have.</summary>
    Deny,

    /// <summary>Every participant has voted: apply what it planned.</summary>
    Commit,

    /// <summary>One never will: let go.</summary>
    Abort,

    /// <summary>No participant holds a lock of it any more.</summary>
    Forget,
}
