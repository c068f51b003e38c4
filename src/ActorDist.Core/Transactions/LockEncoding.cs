using System.Buffers;
using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>The binary forms of locks, alone and as a register keeps them.</summary>
internal static class LockEncoding
{
    private const int MaxKeyBytes = 512;

    /// <summary>Encodes a header byte followed by one lock.</summary>
    public static byte[] Encode(byte head, TransactionLock value)
    {
        var buffer = new ArrayBufferWriter<byte>();
        Byte(buffer, head);
        Write(buffer, value);
        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Encodes a register's transaction state.</summary>
    public static byte[] Encode(RegisterLocks locks)
    {
        var buffer = new ArrayBufferWriter<byte>();
        Number(buffer, (ulong)locks.Fence);
        Byte(buffer, locks.Writer is null ? (byte)0 : (byte)1);
        if (locks.Writer is { } writer)
            Write(buffer, writer);
        foreach (var some in (ReadOnlySpan<IReadOnlyList<TransactionLock>>)[locks.Readers, locks.Open])
        {
            Number(buffer, (ulong)some.Count);
            foreach (var one in some)
                Write(buffer, one);
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Decodes a register's transaction state.</summary>
    /// <exception cref="FormatException">Malformed, or above a limit.</exception>
    public static RegisterLocks ReadLocks(ref SpanReader reader, ReadOnlyMemory<byte> source)
    {
        var fence = reader.NonNegative("fence");
        var writer = reader.Byte("writer") == 0 ? null : Read(ref reader, source);
        var readers = ReadSome(ref reader, source, "readers", RegisterLocks.MaxReaders);

        // Accept more than MaxOpen, because earlier releases admitted readers without counting the open transactions that they become.
        var open = ReadSome(ref reader, source, "open transactions", RegisterLocks.MaxOpen + RegisterLocks.MaxReaders);
        return new RegisterLocks(fence, writer, readers, open);
    }

    /// <summary>Reads a lock.</summary>
    /// <exception cref="FormatException">Malformed, or above a limit.</exception>
    public static TransactionLock Read(ref SpanReader reader, ReadOnlyMemory<byte> source)
    {
        var id = ReadId(ref reader);
        var participants = new Participant[Count(ref reader, "participants", TransactionLock.MaxParticipants)];
        for (var i = 0; i < participants.Length; i++)
        {
            var key = Encoding.UTF8.GetString(source.Span[reader.Bytes("participant", MaxKeyBytes)]);
            participants[i] = new Participant(
                key, new Stamp(reader.NonNegative("version"), reader.NonNegative("fence")), reader.Byte("written") != 0);
        }

        PlannedWrite? write = reader.Byte("write") switch
        {
            0 => null,
            1 => new PlannedWrite(Exists: true, source[reader.Bytes("content", RegisterState.MaxContentBytes)]),
            2 => new PlannedWrite(Exists: false, default),
            var other => throw new FormatException($"write {other} is not known"),
        };
        return new TransactionLock(id, participants, write);
    }

    /// <summary>Reads a transaction's identity.</summary>
    /// <exception cref="FormatException">Malformed.</exception>
    public static OpId ReadId(ref SpanReader reader) => new(reader.Fixed64("transaction"), reader.Unsigned("transaction"));

    public static void Write(ArrayBufferWriter<byte> buffer, OpId transaction)
    {
        new SpanWriter(buffer.GetSpan(sizeof(ulong))).Fixed64(transaction.Session);
        buffer.Advance(sizeof(ulong));
        Number(buffer, transaction.Sequence);
    }

    public static void Write(ArrayBufferWriter<byte> buffer, TransactionLock value)
    {
        Write(buffer, value.Transaction);
        Number(buffer, (ulong)value.Participants.Count);
        foreach (var participant in value.Participants)
        {
            Block(buffer, Encoding.UTF8.GetBytes(participant.Key));
            Number(buffer, (ulong)participant.Stamp.Version);
            Number(buffer, (ulong)participant.Stamp.Fence);
            Byte(buffer, participant.IsWritten ? (byte)1 : (byte)0);
        }

        Byte(buffer, value.Write is null ? (byte)0 : value.Write.Exists ? (byte)1 : (byte)2);
        if (value.Write is { Exists: true } write)
            Block(buffer, write.Content.Span);
    }

    public static void Byte(ArrayBufferWriter<byte> buffer, byte value)
    {
        buffer.GetSpan(1)[0] = value;
        buffer.Advance(1);
    }

    public static void Number(ArrayBufferWriter<byte> buffer, ulong value)
    {
        var size = SpanWriter.SizeOf(value);
        new SpanWriter(buffer.GetSpan(size)).Unsigned(value);
        buffer.Advance(size);
    }

    private static void Block(ArrayBufferWriter<byte> buffer, ReadOnlySpan<byte> value)
    {
        Number(buffer, (ulong)value.Length);
        value.CopyTo(buffer.GetSpan(value.Length));
        buffer.Advance(value.Length);
    }

    private static TransactionLock[] ReadSome(ref SpanReader reader, ReadOnlyMemory<byte> source, string what, int limit)
    {
        var some = new TransactionLock[Count(ref reader, what, limit)];
        for (var i = 0; i < some.Length; i++)
            some[i] = Read(ref reader, source);
        return some;
    }

    private static int Count(ref SpanReader reader, string what, int limit)
    {
        var count = reader.Unsigned(what);
        return count <= (ulong)limit ? (int)count : throw new FormatException($"{what}: {count}, the limit is {limit}");
    }
}
