using System.Globalization;

namespace ActorDist.Cluster.Backups;

/// <summary>Writes a file only while its disk keeps a given amount of free space.</summary>
/// <param name="file">The file. It stays open.</param>
/// <param name="freeBytes">Reads the disk's free space.</param>
/// <param name="keepFree">The bytes that must stay free.</param>
internal sealed class ReserveGuard(Stream file, Func<long> freeBytes, long keepFree) : Stream
{
    private const double Mebi = 1024 * 1024;

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => file.Length;

    public override long Position { get => file.Position; set => throw new NotSupportedException(); }

    public override void Flush() => file.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        RequireSpace(buffer.Length);
        file.Write(buffer);
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        RequireSpace(buffer.Length);
        return file.WriteAsync(buffer, cancellationToken);
    }

    private void RequireSpace(int bytes)
    {
        if (freeBytes() - bytes >= keepFree)
            return;

        var kept = (keepFree / Mebi).ToString("0.#", CultureInfo.InvariantCulture);
        throw new IOException(
            $"The node keeps {kept} MiB of its disk free for its own writes. Remove old backups with 'pbm backup list' and "
            + "'pbm backup delete', or write to an absolute path on another disk.");
    }
}
