using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// A file next to the storage with the last synced sequence number. It reveals a log that was deleted, truncated or restored from an old
/// copy. It is updated after each sync without an fsync of its own. It is exact after a process crash, and a safe lower bound after a power
/// loss.
/// </summary>
/// <remarks>
/// The format is little-endian: a magic number, the version, the sequence number and a checksum. The version is the cluster version, so
/// that a release with older formats refuses to start. Versions 1, 2 and 8 to 10 have the same layout, and are raised on opening.
/// </remarks>
internal sealed class SyncedSequenceFile : IDisposable
{
    /// <summary>The newest cluster version whose data this release reads.</summary>
    public const int NewestClusterVersion = 12;

    /// <summary>The cluster version that every opened directory has at least. It is that of 0.1.1930.</summary>
    public const int OldestClusterVersion = 11;

    private const uint Magic = 0x4B4D5341;
    private const int Size = 20;

    private readonly Lock _gate = new();
    private readonly SafeFileHandle _file;
    private readonly string _path;
    private ulong _sequence;
    private volatile uint _version;

    private SyncedSequenceFile(string path, SafeFileHandle file, (ulong Sequence, uint Version) stored)
    {
        _path = path;
        _file = file;
        _sequence = stored.Sequence;
        _version = Math.Max(stored.Version, OldestClusterVersion);
    }

    public int ClusterVersion => (int)_version;

    /// <summary>The sequence number of the last durable write.</summary>
    public ulong Sequence => Volatile.Read(ref _sequence);

    /// <summary>Opens or creates the file. A missing or damaged one reads as 0.</summary>
    /// <exception cref="DataDirectoryException">It has a version that is not known.</exception>
    public static SyncedSequenceFile Open(string path)
    {
        var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
        try
        {
            return new SyncedSequenceFile(path, file, Read(path, file));
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Records that all writes up to this sequence number are durable.</summary>
    public void Raise(ulong sequence)
    {
        lock (_gate)
        {
            if (sequence > _sequence)
                Write(sequence);
        }
    }

    /// <summary>Lowers the sequence number after the operator has accepted data loss.</summary>
    public void Reset(ulong sequence)
    {
        lock (_gate)
            Write(sequence);
    }

    /// <summary>Durably raises the cluster version. It is never lowered.</summary>
    public void RaiseVersion(int version)
    {
        lock (_gate)
        {
            _version = Math.Max((uint)version, _version);
            Write(_sequence);
            DurableFile.Sync(_file, _path);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private static (ulong Sequence, uint Version) Read(string path, SafeFileHandle file)
    {
        Span<byte> bytes = stackalloc byte[Size];
        if (RandomAccess.Read(file, bytes, fileOffset: 0) < Size
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes) != Magic
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[16..]) != Crc32C.Of(bytes[..16]))
        {
            return default;
        }

        var version = BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]);
        return version is 1 or 2 or (>= 8 and <= NewestClusterVersion)
            ? (BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]), version)
            : throw new DataDirectoryException(DiskAdvice.UnknownVersion(path, version, NewestClusterVersion));
    }

    private void Write(ulong sequence)
    {
        Span<byte> bytes = stackalloc byte[Size];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[4..], _version);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], sequence);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[16..], Crc32C.Of(bytes[..16]));
        RandomAccess.Write(_file, bytes, fileOffset: 0);
        Volatile.Write(ref _sequence, sequence);
    }
}
