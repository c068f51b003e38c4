using System.Buffers.Binary;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Replicas;
using ActorDist.Management.Commands;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups;

/// <summary>Reads and writes the file format defined in <c>backup.proto</c>.</summary>
internal static class BackupFile
{
    /// <summary>The version of the format.</summary>
    public const uint Version = 1;

    /// <summary>
    /// The maximum entry size. It matches the replication limit, so that every object that can be replicated can be restored.
    /// </summary>
    private const int LargestEntry = FramePieces.MaxFrameBytes;

    private const int LargestHeader = 64 * 1024;

    /// <summary>Opens a compressing stream for entries. Dispose it to complete the file.</summary>
    public static Stream Write(Stream to) => new GZipStream(to, CompressionLevel.Fastest, leaveOpen: true);

    /// <summary>Summarizes a file.</summary>
    public static BackupReport ReportOf(Schema.Header header, Schema.Footer footer) => new(
        header.Cluster,
        DateTimeOffset.FromUnixTimeMilliseconds(header.Began),
        DateTimeOffset.FromUnixTimeMilliseconds(footer.Ended),
        footer.Registers,
        footer.Objects,
        footer.Replicated,
        [.. header.Missing.Union(footer.Missing, StringComparer.Ordinal)])
    {
        IsSnapshot = footer.Snapshot,
        IsResendSafe = header.Missing.Count + footer.Missing.Count == 0
            && (footer.ResendSafe || footer is { Snapshot: true, Objects: 0, Replicated: 0 }),
    };

    /// <summary>The key by which an operator selects an entry. All parts of a large set have the key of the set.</summary>
    public static string KeyOf(Schema.Entry entry) => entry switch
    {
        { Register: { } register } => register.Key,
        { Object: { } stored } => $"quorum/{stored.Key}",
        { Replicated: { } crdt } => string.Join('/', crdt.Key.Split('/').Take(3)),
        _ => $"{CrdtName.Prefix}{entry.Operations.Type}/{entry.Operations.Name}",
    };

    /// <summary>Copies a stream to a private temporary file, which is deleted on disposal.</summary>
    public static async Task<Stream> CopyAsync(Stream from, CancellationToken cancellation)
    {
        var copy = File.Create(Path.GetTempFileName(), bufferSize: 4096, FileOptions.DeleteOnClose);
        try
        {
            await from.CopyToAsync(copy, cancellation);
            copy.Position = 0;
            return copy;
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }
    }

    /// <summary>Whether a request with this idempotency key wrote the file. False if it cannot be read as a backup.</summary>
    public static bool HasKey(string path, string key)
    {
        try
        {
            using var unpacked = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
            var size = 0L;
            var stored = Next(unpacked, isFirst: true, ref size).Header?.IdempotencyKey;
            return stored is not null && string.Equals(SentKey.Unquoted(stored), SentKey.Unquoted(key), StringComparison.Ordinal);
        }
        catch (Exception e) when (e is BackupException or IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Reads every entry of a backup.</summary>
    /// <exception cref="BackupException">The file is not a backup, is damaged or is truncated.</exception>
    public static async IAsyncEnumerable<Schema.Entry> ReadAsync(Stream from, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var copy = from.CanSeek ? null : await CopyAsync(from, cancellation);
        from = copy ?? from;
        await using var unpacked = new GZipStream(from, CompressionMode.Decompress, leaveOpen: true);
        await using var buffered = new BufferedStream(unpacked, 64 * 1024);
        var (isFirst, size) = (true, 0L);
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var entry = Next(buffered, isFirst, ref size);
            if (isFirst && entry.Header is not { Version: Version })
            {
                throw entry.Header is { } header
                    ? new BackupException($"The backup has format version {header.Version}, but this node reads version {Version}. Use the release that wrote it.")
                    : NoBackup(cause: null);
            }

            isFirst = false;
            if (entry.Footer is not null)
                RequireTrailer(from, size);
            yield return entry;
            if (entry.Footer is not null)
                yield break;
        }
    }

    /// <summary>
    /// Throws unless the file ends with the unpacked size, as a complete gzip trailer does. GZipStream does not notice a truncated trailer,
    /// and skips the checksum.
    /// </summary>
    private static void RequireTrailer(Stream file, long size)
    {
        Span<byte> last = stackalloc byte[sizeof(uint)];
        file.Seek(-last.Length, SeekOrigin.End);
        file.ReadExactly(last);
        if (BinaryPrimitives.ReadUInt32LittleEndian(last) != unchecked((uint)size))
            throw new BackupException("The backup is damaged: it ends too early, or other data follows it. Copy the file again.");
    }

    private static BackupException NoBackup(Exception? cause) => new("The file is not an ActorDist backup, or is damaged.", cause);

    private static Schema.Entry Next(Stream from, bool isFirst, ref long size)
    {
        try
        {
            var length = 0;
            for (var shift = 0; ; shift += 7)
            {
                var part = from.ReadByte();
                if (part < 0 || shift > 28)
                    throw isFirst ? NoBackup(cause: null) : new BackupException("The backup ends too early: it was cut short, or never finished.");
                size++;
                length |= (part & 0x7F) << shift;
                if ((part & 0x80) == 0)
                    break;
            }

            if (length < 0 || length > (isFirst ? LargestHeader : LargestEntry))
                throw isFirst ? NoBackup(cause: null) : new BackupException("The backup is damaged: an entry has an impossible length.");
            var bytes = new byte[length];
            from.ReadExactly(bytes);
            size += length;
            var entry = Schema.Entry.Parser.ParseFrom(bytes);

            // Reading past the footer makes gzip verify its checksum.
            return entry.Footer is not null && from.ReadByte() >= 0 ? throw new InvalidDataException("data follows its end.") : entry;
        }
        catch (EndOfStreamException e)
        {
            throw new BackupException("The backup ends too early: it was cut short, or never finished.", e);
        }
        catch (Exception e) when (e is InvalidDataException or InvalidProtocolBufferException)
        {
            throw isFirst ? NoBackup(e) : new BackupException($"The backup is damaged: {e.Message}", e);
        }
    }
}
