using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>
/// Writes one journal file, which the first write creates. Blocks are preallocated with zeros, so that a sync does not also have to write
/// file system metadata.
/// </summary>
internal sealed class JournalFile(string path) : IDisposable
{
    private const int Growth = 256 * 1024;

    private static readonly byte[] Zeros = new byte[JournalFormat.BlockSize];

    private SafeFileHandle? _file;
    private int _length;

    /// <summary>The random value that identifies this file's records.</summary>
    public ulong Salt { get; } = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>Durably writes whole blocks.</summary>
    /// <exception cref="IOException">The blocks may or may not have been written.</exception>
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
