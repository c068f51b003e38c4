using System.Buffers.Binary;
using System.Text;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>
/// The journal's format: 4 KiB blocks, little-endian. The first block holds a checksum, the version and a salt. Each commit is a
/// block-aligned record, so a torn write cannot damage an earlier one. A record holds a checksum, its length, the salt, the previous and
/// its own sequence number, and its writes. A write holds a one-byte length and the column family name, the key and value lengths (-1 for a
/// deletion), the key and the value.
/// </summary>
/// <remarks>Files are reused. The random salt keeps leftover user data from being mistaken for a record.</remarks>
internal static class JournalFormat
{
    public const int BlockSize = 4096;
    public const uint Version = 1;

    /// <summary>The size of a record header.</summary>
    public const int RecordHead = 32;

    private const int FileHead = 16;
    private const int Lengths = 8;
    private const int Removed = -1;

    /// <summary>The next multiple of the block's size.</summary>
    public static int Blocks(int bytes) => (bytes + BlockSize - 1) / BlockSize * BlockSize;

    public static void WriteFileHead(Span<byte> block, ulong salt)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(block[4..], Version);
        BinaryPrimitives.WriteUInt64LittleEndian(block[8..], salt);
        BinaryPrimitives.WriteUInt32LittleEndian(block, Crc32C.Of(block[4..FileHead]));
    }

    /// <summary>Returns a file's format version, or null if its header is damaged.</summary>
    public static uint? VersionOf(ReadOnlySpan<byte> file) =>
        file.Length >= FileHead && IsWhole(file[..FileHead]) ? BinaryPrimitives.ReadUInt32LittleEndian(file[4..]) : null;

    /// <summary>Reads the salt from a file or record header.</summary>
    public static ulong SaltOf(ReadOnlySpan<byte> head) => BinaryPrimitives.ReadUInt64LittleEndian(head[8..]);

    /// <summary>Fills in the header of a record whose writes are already encoded.</summary>
    public static void Seal(Span<byte> record, ulong salt, ulong before, ulong sequence)
    {
        BinaryPrimitives.WriteInt32LittleEndian(record[4..], record.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(record[8..], salt);
        BinaryPrimitives.WriteUInt64LittleEndian(record[16..], before);
        BinaryPrimitives.WriteUInt64LittleEndian(record[24..], sequence);
        BinaryPrimitives.WriteUInt32LittleEndian(record, Crc32C.Of(record[4..]));
    }

    /// <summary>Parses the record at the start of the bytes. Returns null if it is truncated or damaged.</summary>
    public static JournalRecord? RecordOf(ReadOnlyMemory<byte> bytes)
    {
        var span = bytes.Span;
        var length = BinaryPrimitives.ReadInt32LittleEndian(span[4..]);
        return length >= RecordHead && length <= span.Length && IsWhole(span[..length])
            ? new JournalRecord(BinaryPrimitives.ReadUInt64LittleEndian(span[16..]), BinaryPrimitives.ReadUInt64LittleEndian(span[24..]), bytes[RecordHead..length])
            : null;
    }

    public static int SizeOf(in StorageWrite write) => 1 + write.Family.Name.Length + Lengths + write.Key.Length + (write.Value?.Length ?? 0);

    /// <summary>Encodes a write at the given position.</summary>
    /// <returns>The write's "place": the offset of its key and value lengths.</returns>
    public static int Write(Span<byte> bytes, int position, in StorageWrite write)
    {
        bytes[position] = (byte)write.Family.Name.Length;
        var place = position + 1 + Encoding.ASCII.GetBytes(write.Family.Name, bytes[(position + 1)..]);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[place..], write.Key.Length);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[(place + 4)..], write.Value?.Length ?? Removed);
        write.Key.Span.CopyTo(bytes[(place + Lengths)..]);
        write.Value?.Span.CopyTo(bytes[(place + Lengths + write.Key.Length)..]);
        return place;
    }

    /// <summary>Returns the key of the write at the given offset.</summary>
    public static ReadOnlySpan<byte> KeyAt(ReadOnlySpan<byte> bytes, int place) => bytes.Slice(place + Lengths, BinaryPrimitives.ReadInt32LittleEndian(bytes[place..]));

    /// <summary>Decodes the write at the given offset.</summary>
    public static StorageWrite WriteAt(ReadOnlyMemory<byte> bytes, int place, IColumnFamily family)
    {
        var key = bytes.Slice(place + Lengths, BinaryPrimitives.ReadInt32LittleEndian(bytes.Span[place..]));
        var length = BinaryPrimitives.ReadInt32LittleEndian(bytes.Span[(place + 4)..]);
        return length == Removed ? new StorageWrite(family, key, Value: null) : new StorageWrite(family, key, bytes.Slice(place + Lengths + key.Length, length));
    }

    /// <summary>The writes of a record, in order.</summary>
    public static IEnumerable<StorageWrite> WritesOf(JournalRecord record, Func<string, IColumnFamily> familyOf)
    {
        for (var rest = record.Writes; !rest.IsEmpty;)
        {
            var name = Encoding.ASCII.GetString(rest.Span.Slice(1, rest.Span[0]));
            var write = WriteAt(rest, 1 + name.Length, familyOf(name));
            rest = rest[SizeOf(write)..];
            yield return write;
        }
    }

    private static bool IsWhole(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt32LittleEndian(bytes) == Crc32C.Of(bytes[4..]);
}
