using System.Buffers;
using System.IO.Pipelines;

namespace ActorDist.Management.Pbm;

/// <summary>
/// Splits a byte stream into lines with bounded buffering. An oversized line is discarded as it arrives, so the connection stays usable.
/// </summary>
internal sealed class LineReader(PipeReader pipe)
{
    private bool _skipping;

    /// <summary>The next line, or <see cref="Oversized"/>, or null at the end of the stream.</summary>
    public async ValueTask<byte[]?> ReadAsync(int maxLineBytes, CancellationToken cancel)
    {
        var searched = 0L;
        while (true)
        {
            var read = await pipe.ReadAsync(cancel);
            var buffer = read.Buffer;
            if (buffer.Slice(searched).PositionOf((byte)'\n') is { } end)
            {
                var line = buffer.Slice(0, end);
                var oversized = !_skipping && line.Length > maxLineBytes;
                var skipped = _skipping;
                var bytes = oversized || skipped ? Oversized : line.ToArray();
                pipe.AdvanceTo(buffer.GetPosition(1, end));
                _skipping = false;
                if (!skipped)
                    return bytes;
                continue;
            }

            if (read.IsCompleted)
            {
                pipe.AdvanceTo(buffer.End);
                return null;
            }

            if (_skipping)
            {
                pipe.AdvanceTo(buffer.End);
            }
            else if (buffer.Length > maxLineBytes)
            {
                _skipping = true;
                pipe.AdvanceTo(buffer.End);
                return Oversized;
            }
            else
            {
                searched = buffer.Length;
                pipe.AdvanceTo(buffer.Start, buffer.End);
            }
        }
    }

    /// <summary>Stands for a line over the limit; compare by reference.</summary>
    public static readonly byte[] Oversized = new byte[1];
}
