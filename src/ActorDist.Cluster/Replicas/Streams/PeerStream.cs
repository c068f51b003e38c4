using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>
/// The stream to one other node. What the socket does not take at once waits, and leaves as soon as it can. Past a limit, and where there is no
/// connection to be had, frames are lost, which the replicas' protocol allows for.
/// </summary>
internal sealed class PeerStream(IPEndPoint endPoint) : IDisposable
{
    /// <summary>Bytes of memory for what waits.</summary>
    public const int MaxWaiting = 32 * FrameLength.Max;

    private const long RetryAfter = 200;

    private readonly Lock _gate = new();

    /// <summary>In arrays of the pool. For as long as there are any, <see cref="DrainAsync"/> runs and nobody else writes.</summary>
    private readonly Queue<ArraySegment<byte>> _waiting = new();

    private long _waitingBytes;
    private Socket? _socket;
    private long _retryAt;

    /// <summary>Where the node listens.</summary>
    public IPEndPoint EndPoint => endPoint;

    /// <summary>How long frames wait for a connection that is neither made nor refused.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(1);

    public void Send(IMessage frame)
    {
        lock (_gate)
        {
            if (_waitingBytes > MaxWaiting || _socket is null && Environment.TickCount64 < _retryAt)
                return;
            var bytes = Encode(frame);
            // An error sends nothing, and is met again by what drains.
            if (_socket is not null && _waiting.Count == 0)
                bytes = bytes[_socket.Send(bytes.AsSpan(), SocketFlags.None, out _)..];
            if (bytes.Count == 0)
            {
                ArrayPool<byte>.Shared.Return(bytes.Array!);
                return;
            }

            _waiting.Enqueue(bytes);
            _waitingBytes += bytes.Array!.Length;
            if (_waiting.Count == 1)
                _ = DrainAsync(bytes);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _socket?.Dispose();
            (_socket, _retryAt) = (null, long.MaxValue);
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

    /// <summary>Begins within the gate.</summary>
    private async Task DrainAsync(ArraySegment<byte> bytes)
    {
        try
        {
            var socket = _socket ?? await ConnectAsync().ConfigureAwait(false);
            do
                bytes = bytes[await socket.SendAsync(bytes.AsMemory(), CancellationToken.None).ConfigureAwait(false)..];
            while (bytes.Count > 0 || TryNext(out bytes));
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ObjectDisposedException)
        {
            // Not there yet, or no more: tried again with a later frame.
            lock (_gate)
            {
                _socket?.Dispose();
                (_socket, _waitingBytes) = (null, 0);
                _waiting.Clear();
            }
        }
    }

    private async Task<Socket> ConnectAsync()
    {
        _retryAt = Environment.TickCount64 + RetryAfter;
        var socket = _socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using var timeout = new CancellationTokenSource(ConnectTimeout);
        await socket.ConnectAsync(endPoint, timeout.Token).ConfigureAwait(false);
        socket.Blocking = false;
        return socket;
    }

    /// <summary>The first of those that wait has left.</summary>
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
