using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>
/// A file of the journal, to write in. Its blocks are filled with zeros ahead of their use: a sync is then the block alone, where a file that grows has the
/// file system's own records to sync too.
/// </summary>
/// <param name="path">Where it is made by the first write.</param>
internal sealed class JournalFile(string path) : IDisposable
{
    private const int Growth = 256 * 1024;

    private static readonly byte[] Zeros = new byte[JournalFormat.BlockSize];

    private SafeFileHandle? _file;
    private int _length;

    /// <summary>What its records carry.</summary>
    public ulong Salt { get; } = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>Writes whole blocks and returns when they are on disk.</summary>
    /// <exception cref="IOException">They may or may not be.</exception>
    public void WriteSynced(ReadOnlySpan<byte> blocks, int offset)
    {
        _file ??= Create();
        RandomAccess.Write(_file, blocks, offset);
        var end = offset + blocks.Length;
        if (end > _length)
        {
            _length = (end + Growth - 1) / Growth * Growth;
            for (; end < _length; end += JournalFormat.BlockSize)
                RandomAccess.Write(_file, Zeros, end);
        }

        DurableFile.SyncData(_file, path);
    }

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    private SafeFileHandle Create()
    {
        var head = new byte[JournalFormat.BlockSize];
        JournalFormat.WriteFileHead(head, Salt);
        DurableFile.Replace(path, head);
        return File.OpenHandle(path, FileMode.Open, FileAccess.Write);
    }
}
