using System.Buffers;
using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Transactions;

/// <summary>The binary forms of locks, alone and as a register keeps them.</summary>
internal static class LockEncoding
{
    private const int MaxKeyBytes = 512;

    private const byte NoWrite = 0;
    private const byte Put = 1;
    private const byte Delete = 2;
    private const byte PutWithRecords = 3;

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

        // Accept more than MaxOpen, because old data may have more readers than that limit allows for.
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
            NoWrite => null,
            Put => new PlannedWrite(Exists: true, source[reader.Bytes("content", RegisterState.MaxContentBytes)]),
            Delete => new PlannedWrite(Exists: false, default),
            PutWithRecords => new PlannedWrite(Exists: true, source[reader.Bytes("content", RegisterState.MaxContentBytes)])
            {
                Records = ReadRecords(ref reader, source),
            },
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

        var kind = value.Write switch
        {
            null => NoWrite,
            { Exists: false } => Delete,
            { Records.Count: 0 } => Put,
            _ => PutWithRecords,
        };
        Byte(buffer, kind);
        if (kind is Put or PutWithRecords)
            Block(buffer, value.Write!.Content.Span);
        if (kind is PutWithRecords)
            WriteRecords(buffer, value.Write!.Records);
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

    private static void WriteRecords(ArrayBufferWriter<byte> buffer, IReadOnlyList<PlannedRecord> records)
    {
        Number(buffer, (ulong)records.Count);
        foreach (var record in records)
        {
            Write(buffer, record.Id);
            Number(buffer, record.Request);
            Number(buffer, record.Attempt.Progress.Client);
            Number(buffer, (ulong)record.Attempt.Progress.At);
            Number(buffer, (ulong)record.Attempt.Progress.LowestOpen);
            Number(buffer, (ulong)record.Attempt.Number);
            Number(buffer, (ulong)record.Attempt.CollectedHorizon);
            Block(buffer, record.Reply.Span);
        }
    }

    private static PlannedRecord[] ReadRecords(ref SpanReader reader, ReadOnlyMemory<byte> source)
    {
        var records = new PlannedRecord[Count(ref reader, "records", PlannedRecord.MaxPerWrite)];
        for (var i = 0; i < records.Length; i++)
        {
            var id = ReadId(ref reader);
            var request = reader.Unsigned("request");
            var report = new ClientProgress(reader.Unsigned("client"), reader.NonNegative("time"), reader.NonNegative("lowest open"));
            var attempt = new CallAttempt(reader.NonNegative("call number"), report) { CollectedHorizon = reader.NonNegative("horizon") };
            records[i] = new PlannedRecord(id, request, attempt, source[reader.Bytes("reply", RegisterState.MaxReplyBytes)]);
        }

        return records;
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
