using System.Buffers.Binary;
using System.Numerics;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// Checks RocksDB's write-ahead logs and manifests before opening it, to distinguish a torn tail from corruption. RocksDB reports a bad
/// checksum without the file or offset. It also silently treats a run of zeros, or a length beyond the end of the file, as the end of the
/// log, which would lose later acknowledged records.
/// </summary>
/// <remarks>
/// The format (RocksDB wiki, "Write Ahead Log File Format") has 32 KiB blocks. A record has a masked CRC-32C of its type and payload (4
/// bytes), a length (2), a type (1) and the payload. A block remainder shorter than a header is padding. A killed process leaves a partial
/// last write, and a power loss may leave zeros. Such a tail can be dropped, unless <see cref="SyncedSequenceFile"/> shows that it was
/// acknowledged.
/// </remarks>
internal static class LogFileCheck
{
    private const int BlockSize = 32 * 1024;
    private const int HeaderSize = 7;

    /// <summary>Checks the log files in a storage directory, reading one block at a time.</summary>
    /// <returns>The last sequence number in the write-ahead logs, or 0. Also any damage within the last write, of which a power loss may
    /// keep any subset of blocks.</returns>
    /// <exception cref="DataDirectoryException">A log is damaged before its last write.</exception>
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

    /// <summary>Whether a valid record that starts a batch exists after the offset, at any byte position.</summary>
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

    /// <summary>Whether an invalid record has its full declared length, which means that it is corrupt and not truncated.</summary>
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

    /// <summary>
    /// Computes a CRC in the masked form that RocksDB stores. It masks them because a CRC over data with embedded CRCs is weak.
    /// </summary>
    private static uint MaskedCrc(ReadOnlySpan<byte> bytes) => BitOperations.RotateRight(Crc32C.Of(bytes), 15) + 0xa282ead8u;
}
