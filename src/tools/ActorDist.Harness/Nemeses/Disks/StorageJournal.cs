using System.Buffers.Binary;
using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// Tampers with the last synced commit in a stopped node's journal. Records start on 4 KiB boundaries with a checksum (4 bytes), a length
/// (4), the file's salt (8), the previous sequence number (8) and their own (8).
/// </summary>
internal sealed class StorageJournal
{
    private const int BlockSize = 4096;
    private const int HeadSize = 32;
    private const int Torn = 100;

    private readonly string _path;
    private readonly byte[] _bytes;
    private readonly int _record;

    private StorageJournal(string path, byte[] bytes, int record) => (_path, _bytes, _record) = (path, bytes, record);

    /// <summary>The file's name.</summary>
    public string Name => Path.GetFileName(_path);

    /// <summary>Finds a node's last synced commit. Returns null if it went to RocksDB's log instead.</summary>
    public static StorageJournal? Of(NodeProcess node) => In(node.DataFolder);

    /// <inheritdoc cref="Of"/>
    public static StorageJournal? In(string dataFolder)
    {
        var folder = Path.Combine(dataFolder, "storage");
        var files = Directory.Exists(folder) ? Directory.GetFiles(folder, "*.journal") : [];
        if (files.Length == 0)
            return null;
        var synced = File.ReadAllBytes(folder + ".synced").AsSpan(8, 8);
        foreach (var path in files)
        {
            var bytes = File.ReadAllBytes(path);
            for (var at = BlockSize; at + HeadSize <= bytes.Length; at += BlockSize)
            {
                if (bytes.AsSpan(at + 8, 8).SequenceEqual(bytes.AsSpan(8, 8)) && bytes.AsSpan(at + 24, 8).SequenceEqual(synced))
                    return new StorageJournal(path, bytes, at);
            }
        }

        return null;
    }

    /// <summary>Writes a partial record after the commit, as a power loss during a write would.</summary>
    /// <returns>The number of bytes written.</returns>
    public int Tear()
    {
        var record = new byte[Torn];
        Array.Fill(record, (byte)0xA5);
        _bytes.AsSpan(_record, HeadSize).CopyTo(record);
        BinaryPrimitives.WriteInt32LittleEndian(record.AsSpan(4), 2 * Torn);
        var length = BinaryPrimitives.ReadInt32LittleEndian(_bytes.AsSpan(_record + 4));
        Write(record, _record + ((length + BlockSize - 1) / BlockSize * BlockSize));
        return Torn;
    }

    /// <summary>Corrupts one byte of the commit.</summary>
    public void Damage() => Write([(byte)(_bytes[_record + HeadSize] ^ 0xFF)], _record + HeadSize);

    private void Write(byte[] bytes, int offset)
    {
        using var file = File.OpenHandle(_path, FileMode.Open, FileAccess.Write);
        RandomAccess.Write(file, bytes, offset);
    }
}
