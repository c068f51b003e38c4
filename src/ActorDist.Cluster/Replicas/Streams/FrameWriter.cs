using System.Buffers;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>
/// Writes frames to one connection without blocking. Frames queue while the socket is full and are dropped past a limit, which the
/// replica protocols tolerate. A failed write closes the connection.
/// </summary>
internal sealed class FrameWriter(Stream stream) : IDisposable
{
    /// <summary>The memory limit of the queue, in bytes.</summary>
    public const int MaxWaiting = 32 * FrameLength.Max;

    private readonly Lock _gate = new();

    /// <summary>The queued frames, in pooled arrays. Exactly one <c>DrainAsync</c> runs while this is not empty.</summary>
    private readonly Queue<ArraySegment<byte>> _waiting = new();

    private long _waitingBytes;
    private bool _isClosed;

    public void Send(IMessage frame)
    {
        lock (_gate)
        {
            if (_isClosed || _waitingBytes > MaxWaiting)
                return;
            var bytes = Encode(frame);
            _waiting.Enqueue(bytes);
            _waitingBytes += bytes.Array!.Length;
            // Start draining if the queue was empty. That completes synchronously unless the socket is full.
            if (_waiting.Count == 1)
                _ = DrainAsync(bytes);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
            stream.Dispose();
        }
    }

    private static ArraySegment<byte> Encode(IMessage frame)
    {
        var size = frame.CalculateSize();
        var bytes = new ArraySegment<byte>(ArrayPool<byte>.Shared.Rent(FrameLength.Size + size), 0, FrameLength.Size + size);
        FrameLength.Write(bytes, size);
        frame.WriteTo(bytes.AsSpan(FrameLength.Size));
        return bytes;
    }

    private async Task DrainAsync(ArraySegment<byte> bytes)
    {
        try
        {
            do
                await stream.WriteAsync(bytes.AsMemory(), CancellationToken.None).ConfigureAwait(false);
            while (TryNext(out bytes));
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            // Closing the connection fails its pending read, which makes PeerStream reconnect.
            Dispose();
        }
    }

    private bool TryNext(out ArraySegment<byte> next)
    {
        lock (_gate)
        {
            var sent = _waiting.Dequeue().Array!;
            _waitingBytes -= sent.Length;
            ArrayPool<byte>.Shared.Return(sent);
            return _waiting.TryPeek(out next);
        }
    }
}
