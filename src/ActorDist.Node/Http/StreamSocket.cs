using System.Buffers;
using System.Net.WebSockets;

namespace ActorDist.Node.Http;

/// <summary>
/// Carries an event stream over a WebSocket. The dashboard uses this because browsers allow only six HTTP/1.1 connections per host across
/// all tabs, but hundreds of WebSockets.
/// </summary>
internal sealed class StreamSocket : IAsyncDisposable
{
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(1);
    private readonly ArrayBufferWriter<byte> _text = new();
    private readonly WebSocket _socket;
    private readonly Task _listening;

    /// <summary>Wraps an accepted socket, and cancels <paramref name="ending"/> when the client disconnects.</summary>
    public StreamSocket(WebSocket socket, CancellationTokenSource ending) => (_socket, _listening) = (socket, ListenAsync(socket, ending));

    /// <summary>The buffer for the next message.</summary>
    public IBufferWriter<byte> Text => _text;

    /// <summary>Sends the buffered text, if any.</summary>
    public async ValueTask SendAsync(CancellationToken cancellation)
    {
        if (_text.WrittenCount > 0)
            await _socket.SendAsync(_text.WrittenMemory, WebSocketMessageType.Text, endOfMessage: true, cancellation);
        _text.ResetWrittenCount();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        using var patience = new CancellationTokenSource(Farewell);
        await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _socket.Abort();
        await _listening;
        _socket.Dispose();
    }

    /// <summary>Clients send no data, so any completed receive means a disconnect.</summary>
    private static async Task ListenAsync(WebSocket socket, CancellationTokenSource ending)
    {
        Task leaving = socket.ReceiveAsync(new ArraySegment<byte>(new byte[128]), CancellationToken.None);
        await leaving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ending.CancelAsync();
    }
}
