using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Encoding;
using ActorDist.Core.Transactions;

namespace ActorDist.Core.StateMachines;

/// <summary>
/// Everything that consensus agrees on for one key: content or tombstone, version, and the operations remembered. Immutable.
/// Acceptors store and send its encoded form and never look inside.
/// </summary>
public sealed class RegisterState
{
    /// <summary>Largest content, in bytes.</summary>
    public const int MaxContentBytes = 64 * 1024;

    /// <summary>Maximum number of operations remembered; the oldest is forgotten first.</summary>
    public const int MaxOperations = 64;

    /// <summary>
    /// Maximum number of keyed operations waiting for their idempotency records. It leaves space for a full batch of other operations
    /// (<see cref="Consensus.ReplicaOptions.MaxBatch"/>).
    /// </summary>
    public const int MaxKeyedOperations = 24;

    /// <summary>
    /// The same limit together with short-lived keys. The places above <see cref="MaxKeyedOperations"/> stay free for them, because the
    /// other records cannot leave while the cluster is at its limit of keys. A full batch and the release mark still fit.
    /// </summary>
    internal const int MaxKeyedWithShortLived = MaxOperations / 2 - 1;

    /// <summary>Largest reply that is remembered with an operation, in bytes.</summary>
    public const int MaxReplyBytes = 1024;

    /// <summary>Maximum encoded size: the content, a transaction's pending write, the locks and all deduplication records.</summary>
    public const int MaxBytes = 2 * MaxContentBytes + RegisterLocks.MaxBytes + MaxOperations * (MaxReplyBytes + 64);

    /// <summary>
    /// <see cref="MaxBytes"/>, and ample space for acknowledged keys: their history, their records, and those of a pending write.
    /// </summary>
    internal const int MaxStoredBytes = MaxBytes + 256 * 1024;

    private const byte Format = 1;

    /// <summary>Format 1 followed by the transaction locks. Written only if the state has lock data.</summary>
    private const byte FormatWithLocks = 2;

    /// <summary>The newest format that this version reads.</summary>
    public const int NewestFormat = FormatWithLocks;

    private ReadOnlyMemory<byte> _encoded;

    internal RegisterState(
        long version, long forgotten, bool exists, ReadOnlyMemory<byte> content, OperationRecord[] operations, RegisterLocks? locks = null)
    {
        Locks = locks;
        Version = version;
        Forgotten = forgotten;
        Exists = exists;
        Content = content;
        Operations = operations;
    }

    /// <summary>Number of the last change; 0 when there was none.</summary>
    public long Version { get; }

    /// <summary>Operations applied at this version or before may have been forgotten; -1 when none was.</summary>
    public long Forgotten { get; }

    /// <summary>False for a register never written and for a tombstone.</summary>
    public bool Exists { get; }

    /// <summary>Content; empty when the register does not exist.</summary>
    public ReadOnlyMemory<byte> Content { get; }

    /// <summary>
    /// Whether garbage collection may remove the register: it was deleted, or it never existed but recorded an operation.
    /// </summary>
    public bool IsTombstone => !Exists && (Version > 0 || Operations.Length > 0) && Locks is not { IsInUse: true };

    /// <summary>Operations remembered, oldest first.</summary>
    public ReadOnlyMemory<OperationRecord> Operations { get; }

    /// <summary>The register's transaction state, or null if no transaction has used it.</summary>
    public RegisterLocks? Locks { get; }

    /// <summary>Null if the register has never had a call with an acknowledged key.</summary>
    internal CallHistory? Calls { get; init; }

    /// <summary>How many times the register has dropped keyed operations after their idempotency records were written.</summary>
    public long Releases => ReleasesOf(Operations.Span);

    /// <summary>The keyed operations that are waiting for their idempotency records.</summary>
    public IEnumerable<OperationRecord> Keyed => Operations.ToArray().Where(operation => operation.IsKeyed);

    /// <summary>
    /// A register without content whose versions start above <paramref name="floor"/>: the largest version of any tombstone that was
    /// collected, 0 when none was.
    /// </summary>
    public static RegisterState Absent(long floor) => new(floor, floor == 0 ? -1 : floor, exists: false, default, []);

    /// <summary>A copy with different content.</summary>
    public RegisterState With(ReadOnlyMemory<byte> content) =>
        new(Version, Forgotten, Exists, content, Operations.ToArray(), Locks) { Calls = Calls };

    /// <summary>The binary form; computed once.</summary>
    public ReadOnlyMemory<byte> Encode()
    {
        if (_encoded.IsEmpty)
            _encoded = Write();
        return _encoded;
    }

    /// <summary>Reads the binary form; an empty block is a register that was never written.</summary>
    /// <exception cref="FormatException">The bytes are not a state of a known format.</exception>
    public static RegisterState Decode(ReadOnlyMemory<byte> encoded)
    {
        if (encoded.IsEmpty)
            return Absent(0);
        var reader = new SpanReader(encoded.Span);
        var (format, version, forgotten, exists) = ReadHead(ref reader);
        var content = encoded[reader.Bytes("content", MaxContentBytes)];
        var count = reader.Unsigned("operation count");
        if (count > (ulong)reader.Remaining)
            throw new FormatException($"operation count: {count}, but only {reader.Remaining} bytes follow");
        var operations = count == 0 ? [] : new OperationRecord[count];
        for (var i = 0; i < operations.Length; i++)
        {
            var id = new OpId(reader.Fixed64("session"), reader.Unsigned("sequence"));
            var settled = reader.Unsigned("settled");
            var operationVersion = reader.NonNegative("operation version");
            operations[i] = new OperationRecord(id, settled, operationVersion, encoded[reader.Bytes("reply", MaxReplyBytes)]);
        }

        var locks = format == FormatWithLocks ? LockEncoding.ReadLocks(ref reader, encoded) : null;
        var calls = ReadCalls(ref reader, encoded.Span, operations);
        if (calls is null && count > MaxOperations)
            throw new FormatException($"operation count: {count}, the limit is {MaxOperations}");
        reader.End("state");
        return new RegisterState(version, forgotten, exists, content, operations, locks) { Calls = calls, _encoded = encoded };
    }

    /// <summary>A quick test on an encoded state's header. False means that it is certainly not a tombstone.</summary>
    public static bool MayBeTombstone(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        try
        {
            return !encoded.IsEmpty && !ReadHead(ref reader).Exists;
        }
        catch (FormatException)
        {
            // The state may be in a newer format that this node cannot decode, so a tombstone cannot be ruled out.
            return true;
        }
    }

    /// <summary>The version of an encoded state, read from its first bytes.</summary>
    internal static long VersionOf(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        return ReadHead(ref reader).Version;
    }

    private static (byte Format, long Version, long Forgotten, bool Exists) ReadHead(ref SpanReader reader)
    {
        var format = reader.Byte("state format");
        if (format is not (Format or FormatWithLocks))
            throw new FormatException($"state format {format} is not known; this node reads formats up to {FormatWithLocks}");
        var version = reader.NonNegative("version");
        var forgotten = reader.NonNegative("forgotten") - 1;
        var exists = reader.Byte("exists");
        if (exists > 1)
            throw new FormatException($"exists: {exists}");
        return (format, version, forgotten, exists == 1);
    }

    /// <summary>Reads the only added field. A node that skipped an unknown one could apply a duplicate, so that is an error.</summary>
    private static CallHistory? ReadCalls(ref SpanReader reader, ReadOnlySpan<byte> encoded, OperationRecord[] operations)
    {
        if (reader.Remaining == 0 || encoded[reader.Position] != (byte)AddedField.AcknowledgedCalls)
            return null;
        reader.Byte("field number");
        return CallEncoding.Decode(encoded[reader.Bytes("acknowledged calls", MaxStoredBytes)], operations);
    }

    internal static long ReleasesOf(ReadOnlySpan<OperationRecord> operations)
    {
        foreach (ref readonly var operation in operations)
        {
            if (operation.IsReleaseMark)
                return (long)operation.Id.Sequence;
        }

        return 0;
    }

    private byte[] Write()
    {
        var size = 2 + SpanWriter.SizeOf((ulong)Version) + SpanWriter.SizeOf((ulong)(Forgotten + 1))
            + SpanWriter.SizeOfBytes(Content.Length) + SpanWriter.SizeOf((ulong)Operations.Length);
        foreach (ref readonly var operation in Operations.Span)
        {
            size += sizeof(ulong) + SpanWriter.SizeOf(operation.Id.Sequence) + SpanWriter.SizeOf(operation.Settled)
                + SpanWriter.SizeOf((ulong)operation.Version) + SpanWriter.SizeOfBytes(operation.Reply.Length);
        }

        var locks = Locks is null ? [] : LockEncoding.Encode(Locks);
        var calls = Calls is null ? default : CallEncoding.Encode(Calls, Operations.Span);
        var addedBytes = Calls is null ? 0 : 1 + SpanWriter.SizeOfBytes(calls.Length);
        var buffer = new byte[size + locks.Length + addedBytes];
        locks.CopyTo(buffer, size);
        if (Calls is not null)
        {
            var added = new SpanWriter(buffer.AsSpan(size + locks.Length));
            added.Byte((byte)AddedField.AcknowledgedCalls);
            added.Bytes(calls.Span);
        }

        var writer = new SpanWriter(buffer);
        writer.Byte(Locks is null ? Format : FormatWithLocks);
        writer.Unsigned((ulong)Version);
        writer.Unsigned((ulong)(Forgotten + 1));
        writer.Byte(Exists ? (byte)1 : (byte)0);
        writer.Bytes(Content.Span);
        writer.Unsigned((ulong)Operations.Length);
        foreach (ref readonly var operation in Operations.Span)
        {
            writer.Fixed64(operation.Id.Session);
            writer.Unsigned(operation.Id.Sequence);
            writer.Unsigned(operation.Settled);
            writer.Unsigned((ulong)operation.Version);
            writer.Bytes(operation.Reply.Span);
        }

        return buffer;
    }
}
