using System.Buffers.Binary;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Nemeses.Disks;

/// <summary>
/// The last commit that a node which does not run has noted as synced, in its journal: blocks of 4 KiB, and a record begins at one with a checksum (4 bytes),
/// its length (4), the salt that the file has at the same place (8), the sequence number before it (8) and its own (8).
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

    /// <summary>Finds that of a node; null where its last commit went to RocksDB's log.</summary>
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

    /// <summary>Leaves the beginning of a record behind it, as a power loss in the middle of a write does.</summary>
    /// <returns>How many bytes of the record are there.</returns>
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

    /// <summary>Changes a byte of it.</summary>
    public void Damage() => Write([(byte)(_bytes[_record + HeadSize] ^ 0xFF)], _record + HeadSize);

    private void Write(byte[] bytes, int offset)
    {
        using var file = File.OpenHandle(_path, FileMode.Open, FileAccess.Write);
        RandomAccess.Write(file, bytes, offset);
    }
}
