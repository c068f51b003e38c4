using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// How far a storage was synced when it last said so: a file beside it, which tells a log that was deleted, cut short or put back from a
/// copy from one that ends where it should. It is written after each sync and not synced itself, so it costs a copy into the page cache: a
/// killed process leaves it exact, and what a power loss leaves of it is an earlier state, which is true too.
/// </summary>
/// <remarks>
/// Format: a magic number, the version, the sequence number of the last synced change, a checksum of all that; little-endian. The version is 2 while changes
/// may lie in a journal, so that a node which knows of none does not start without them.
/// </remarks>
internal sealed class SyncedMark : IDisposable
{
    private const uint Magic = 0x4B4D5341;
    private const uint Plain = 1;
    private const uint Journaled = 2;
    private const int Size = 20;

    private readonly Lock _gate = new();
    private readonly SafeFileHandle _file;
    private readonly string _path;
    private ulong _sequence;
    private uint _version = Journaled;

    private SyncedMark(string path, SafeFileHandle file, ulong sequence) => (_path, _file, _sequence) = (path, file, sequence);

    /// <summary>The last change that was on disk.</summary>
    public ulong Sequence => Volatile.Read(ref _sequence);

    /// <summary>The file.</summary>
    public string Path => _path;

    /// <summary>Opens the mark of a storage, or begins one at nothing; what is damaged says nothing and is begun anew.</summary>
    /// <exception cref="DataDirectoryException">It has a version that is not known.</exception>
    public static SyncedMark Open(string path)
    {
        var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
        try
        {
            return new SyncedMark(path, file, Read(path, file));
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Everything up to a change is on disk.</summary>
    public void Raise(ulong sequence)
    {
        lock (_gate)
        {
            if (sequence > _sequence)
                Write(sequence);
        }
    }

    /// <summary>What is on disk is all that there is from now on, though there was more.</summary>
    public void Reset(ulong sequence)
    {
        lock (_gate)
            Write(sequence);
    }

    /// <summary>Says whether there may be a journal from now on; on disk when it returns.</summary>
    public void SetJournaled(bool isJournaled)
    {
        lock (_gate)
        {
            _version = isJournaled ? Journaled : Plain;
            Write(_sequence);
            DurableFile.Sync(_file, _path);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private static ulong Read(string path, SafeFileHandle file)
    {
        Span<byte> bytes = stackalloc byte[Size];
        if (RandomAccess.Read(file, bytes, fileOffset: 0) < Size
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes) != Magic
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[16..]) != Crc32C.Of(bytes[..16]))
        {
            return 0;
        }

        var version = BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]);
        return version is Plain or Journaled
            ? BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..])
            : throw new DataDirectoryException(DiskAdvice.UnknownVersion(path, version, Journaled));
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
