using System.Buffers.Binary;
using System.Globalization;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// Tampers with a stopped node's newest RocksDB write-ahead log. The log has 32 KiB blocks of records, each with a checksum (4 bytes), a
/// length (2), a type (1) and a payload.
/// </summary>
internal sealed class StorageLog(string path)
{
    private const int BlockSize = 32 * 1024;
    private const int HeaderSize = 7;
    private const int LargestTorn = 200;
    private const byte WholeRecord = 1;

    /// <summary>The file's name.</summary>
    public string Name => Path.GetFileName(path);

    /// <summary>Finds a node's newest log.</summary>
    /// <exception cref="ClusterException">The node has no log.</exception>
    public static StorageLog Of(NodeProcess node)
    {
        var folder = Path.Combine(node.DataFolder, "storage");
        return Directory.Exists(folder)
            && Directory.EnumerateFiles(folder, "*.log").MaxBy(file => long.Parse(Path.GetFileNameWithoutExtension(file), CultureInfo.InvariantCulture)) is { } newest
            ? new StorageLog(newest)
            : throw new ClusterException($"{node.Name} has no storage log in {folder}");
    }

    /// <summary>Leaves the first half of a record at the end, as a crash in the middle of a write does.</summary>
    /// <returns>The size of the partial record, or 0 if the log was already torn.</returns>
    public int Tear()
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite);
        if (MissingAtEnd(file) > 0)
            return 0;
        file.Seek(0, SeekOrigin.End);
        var room = BlockSize - (int)(file.Length % BlockSize);
        if (room < HeaderSize)
        {
            file.Write(new byte[room]);
            room = BlockSize;
        }

        var record = new byte[Math.Min(room, LargestTorn)];
        Array.Fill(record, (byte)0xA5);
        BinaryPrimitives.WriteUInt16LittleEndian(record.AsSpan(4), (ushort)(record.Length - HeaderSize));
        record[6] = WholeRecord;
        var half = record.AsSpan(0, record.Length / 2);
        file.Write(half);
        return half.Length;
    }

    /// <summary>Changes a byte of the first record, which was acknowledged long ago.</summary>
    /// <exception cref="ClusterException">There is no record yet.</exception>
    public void Damage()
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite);
        if (file.Length <= HeaderSize)
            throw new ClusterException($"{path} has no record yet");
        file.Position = HeaderSize;
        var read = file.ReadByte();
        file.Position = HeaderSize;
        file.WriteByte((byte)(read ^ 0xFF));
    }

    /// <summary>How many bytes its last record lacks: the kill itself may have torn it.</summary>
    private static long MissingAtEnd(FileStream file)
    {
        var position = file.Length / BlockSize * BlockSize;
        var header = new byte[HeaderSize];
        while (position + HeaderSize <= file.Length)
        {
            file.Position = position;
            file.ReadExactly(header);
            position += HeaderSize + BinaryPrimitives.ReadUInt16LittleEndian(header.AsSpan(4));
        }

        // A remainder shorter than a header is padding at the end of a block, and a torn header elsewhere.
        return position > file.Length ? position - file.Length : file.Length % BlockSize > BlockSize - HeaderSize ? 0 : file.Length - position;
    }
}
