using System.Buffers.Binary;
using System.Numerics;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Reads RocksDB's log files (the write-ahead logs and the manifests, which list the table files) before RocksDB does, and tells a
/// torn tail from damage. RocksDB finds a wrong checksum but names neither file nor place, and takes two kinds of damage for the end
/// of a log without a word: a length that was raised until it passes the end of the file, and a stretch of zeros; acknowledged
/// records behind them would be lost.
/// </summary>
/// <remarks>
/// Format (RocksDB wiki, "Write Ahead Log File Format"): blocks of 32 KiB, in each whole records of crc (4 bytes, CRC-32C of type
/// and payload, masked), length (2), type (1) and payload; less than a header at a block's end is padding. A process that is killed
/// leaves a prefix of its last write, and a power loss may leave zeros; neither was acknowledged, so such a tail may go. Whether a tail that
/// looks like one was acknowledged all the same, the <see cref="SyncedMark"/> tells.
/// </remarks>
internal static class LogFileCheck
{
    private const int BlockSize = 32 * 1024;
    private const int HeaderSize = 7;

    /// <summary>Checks the log files in a storage's directory. Memory is one block, time one read of the files.</summary>
    /// <returns>
    /// Sequence number of the last change in the write-ahead logs, 0 when they hold none; and damage in the very last write, of which a power loss may leave any
    /// blocks and not others.
    /// </returns>
    /// <exception cref="DataDirectoryException">A log is damaged before that; the message names the file and the byte.</exception>
    public static (ulong Last, LogDamage? InLastWrite) Verify(string directory)
    {
        foreach (var path in Directory.EnumerateFiles(directory, "MANIFEST-*"))
        {
            using var manifest = File.OpenRead(path);
            if (FindDamage(manifest, new LoggedChanges()) is { } found)
                throw found.Refusal();
        }

        var (last, damage) = (0UL, default(LogDamage));
        foreach (var path in Directory.EnumerateFiles(directory, "*.log").OrderBy(path => path.Length).ThenBy(path => path, StringComparer.Ordinal))
        {
            using var log = File.OpenRead(path);
            if (damage is not null && log.Length > 0)
                throw damage.Refusal();
            var changes = new LoggedChanges();
            damage ??= FindDamage(log, changes);
            if (damage is not null && HasBatchAfter(log, damage.Offset))
                throw damage.Refusal();
            last = Math.Max(last, changes.Last);
        }

        return (last, damage);
    }

    /// <summary>Whether a valid record behind a place begins a batch. It may start at any byte.</summary>
    private static bool HasBatchAfter(FileStream log, long offset)
    {
        var buffer = new byte[BlockSize];
        for (log.Position = offset; log.Position < log.Length;)
        {
            var wanted = BlockSize - (int)(log.Position % BlockSize);
            var rest = buffer.AsSpan(0, log.ReadAtLeast(buffer.AsSpan(0, wanted), wanted, throwOnEndOfStream: false));
            for (; rest.Length >= HeaderSize; rest = rest[Math.Max(1, RecordSize(rest))..])
            {
                if (RecordSize(rest) > 0 && LoggedChanges.Begins(rest[HeaderSize - 1]))
                    return true;
            }
        }

        return false;
    }

    /// <summary>Returns the first damage that is not a torn tail, or null.</summary>
    private static LogDamage? FindDamage(FileStream log, LoggedChanges changes)
    {
        var buffer = new byte[BlockSize];
        long? zerosFrom = null;
        for (long start = 0; ; start += BlockSize)
        {
            var block = buffer.AsSpan(0, log.ReadAtLeast(buffer, BlockSize, throwOnEndOfStream: false));
            var end = zerosFrom is null ? EndOfRecords(block, changes) : 0;
            var rest = block[end..];
            if (rest.ContainsAnyExcept((byte)0))
            {
                if (zerosFrom is { } zeros)
                    return new LogDamage(log.Name, zeros, "zeros are followed by further records");
                // Only the last block is shorter than a block, and only there may a record be incomplete.
                if (block.Length == BlockSize && rest.Length >= HeaderSize)
                    return new LogDamage(log.Name, start + end, "a record does not match its checksum or length");
                if (IsWholeButWrong(rest))
                    return new LogDamage(log.Name, start + end, "a record does not match its checksum");
                if (FindRecord(rest) is { } further)
                    return new LogDamage(
                        log.Name, start + end, $"an incomplete record is followed by a complete one at byte {start + end + further}");
            }
            else if (rest.Length >= HeaderSize)
            {
                zerosFrom ??= start + end;
            }
            if (block.Length < BlockSize)
                return null;
        }
    }

    /// <summary>Returns where the unbroken run of valid records from the block's start ends.</summary>
    private static int EndOfRecords(ReadOnlySpan<byte> block, LoggedChanges changes)
    {
        var position = 0;
        while (RecordSize(block[position..]) is > 0 and var size)
        {
            changes.Take(block[position + HeaderSize - 1], block[(position + HeaderSize)..(position + size)]);
            position += size;
        }

        return position;
    }

    /// <summary>Whether the header promises no more than is there, so that not a missing end but its content is wrong.</summary>
    private static bool IsWholeButWrong(ReadOnlySpan<byte> record) =>
        record.Length >= HeaderSize && record.Length >= HeaderSize + PayloadLength(record);

    /// <summary>Returns the position of a valid record behind a broken one, or null. It may start at any byte.</summary>
    private static int? FindRecord(ReadOnlySpan<byte> bytes)
    {
        for (var position = 1; position <= bytes.Length - HeaderSize; position++)
        {
            if (RecordSize(bytes[position..]) > 0)
                return position;
        }
        return null;
    }

    /// <summary>Returns the size of the valid record at the start of the bytes, or 0 if there is none.</summary>
    private static int RecordSize(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < HeaderSize || bytes[6] == 0)
            return 0;
        var size = HeaderSize + PayloadLength(bytes);
        return size <= bytes.Length && BinaryPrimitives.ReadUInt32LittleEndian(bytes) == MaskedCrc(bytes[6..size]) ? size : 0;
    }

    private static int PayloadLength(ReadOnlySpan<byte> header) => BinaryPrimitives.ReadUInt16LittleEndian(header[4..]);

    /// <summary>RocksDB rotates and shifts a stored crc, so that data which holds crcs does not give weak ones.</summary>
    private static uint MaskedCrc(ReadOnlySpan<byte> bytes) => BitOperations.RotateRight(Crc32C.Of(bytes), 15) + 0xa282ead8u;
}
