using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using System.Threading.Channels;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Overload;

/// <summary>
/// The part of HTTP/2 (RFC 9113) that sends small PUT requests over TLS and reads the bodies of their answers. With thousands of open
/// requests, <see cref="HttpClient"/> uses more CPU time than all the nodes that it shares the machine with.
/// </summary>
internal sealed class LoadConnection : IDisposable
{
    /// <summary>
    /// The limit on open requests, which is below a node's stream limit. This many small bodies also fit in the flow control window, so the
    /// window is not tracked.
    /// </summary>
    private const int MaxOpen = 900;

    private const int HeaderLength = 9, BufferSize = 16 * 1024;
    private const byte Data = 0, Headers = 1, Reset = 3, Settings = 4, WindowUpdate = 8;
    private const byte EndStream = 1, Ack = 1, EndHeaders = 4, Cancel = 8;

    private readonly Channel<byte[]> _outgoing = Channel.CreateUnbounded<byte[]>(new() { SingleReader = true });
    private readonly ConcurrentDictionary<int, Answer> _open = [];
    private readonly Lock _order = new();
    private readonly byte[] _commonFields;
    private readonly Task _running;
    private int _lastStream = -1;

    public LoadConnection(Uri node)
    {
        using var request = LabCredentials.Authorize(new HttpRequestMessage(HttpMethod.Put, node));
        _commonFields =
        [
            .. Field(":method", "PUT"), .. Field(":scheme", "https"), .. Field(":authority", node.Authority),
            .. Field("content-type", "application/json"), .. Field("authorization", $"{request.Headers.Authorization}"),
        ];
        Send([.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, .. Frame(Settings, 0, 0, []), .. Frame(WindowUpdate, 0, 0, [0x7f, 0, 0, 0])]);
        _running = RunAsync(node);
    }

    public bool IsClosed => _running.IsCompletedSuccessfully;

    public bool IsFull => _open.Count >= MaxOpen;

    /// <returns>The body of the answer, or null after a timeout, a reset or the loss of the connection.</returns>
    public async Task<byte[]?> PutAsync(string path, string json, TimeSpan timeout)
    {
        // Rethrow a connection failure, so that a failed TLS handshake is not mistaken for a slow node.
        if (_running.IsFaulted)
            await _running;
        var (answer, body) = (new Answer(), Encoding.UTF8.GetBytes(json));
        byte[] fields = [.. Field(":path", path), .. _commonFields, .. Field("content-length", $"{body.Length}")];
        int stream;
        lock (_order)
        {
            stream = _lastStream += 2;
            _open[stream] = answer;
            Send([.. Frame(Headers, EndHeaders, stream, fields), .. Frame(Data, EndStream, stream, body)]);
        }

        await using var timer = new Timer(_ => GiveUp(stream), state: null, timeout, Timeout.InfiniteTimeSpan);
        return await answer.Task;
    }

    public void Dispose() => _outgoing.Writer.TryComplete();

    /// <summary>A literal field without indexing (RFC 7541, 6.2.2). Its length must fit in one byte.</summary>
    private static byte[] Field(string name, string value)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value.Length, 126, name);
        return [0, (byte)name.Length, .. Encoding.ASCII.GetBytes(name), (byte)value.Length, .. Encoding.ASCII.GetBytes(value)];
    }

    private static byte[] Frame(byte type, byte flags, int stream, ReadOnlySpan<byte> payload)
    {
        var frame = new byte[HeaderLength + payload.Length];
        BinaryPrimitives.WriteInt32BigEndian(frame, payload.Length << 8 | type);
        frame[4] = flags;
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(5), stream);
        payload.CopyTo(frame.AsSpan(HeaderLength));
        return frame;
    }

    private void Send(byte[] frames) => _outgoing.Writer.TryWrite(frames);

    private bool End(int stream, bool isAnswered) => _open.TryRemove(stream, out var answer) && answer.TrySetResult(isAnswered ? answer.Body : null);

    private void GiveUp(int stream)
    {
        if (End(stream, isAnswered: false))
            Send(Frame(Reset, 0, stream, [0, 0, 0, Cancel]));
    }

    private async Task RunAsync(Uri node)
    {
        try
        {
            using var tcp = new TcpClient { NoDelay = true };
            await tcp.ConnectAsync(node.Host, node.Port);
            await using var tls = new SslStream(tcp.GetStream());
            var options = LabCredentials.ClientOptions();
            (options.TargetHost, options.ApplicationProtocols) = (node.Host, [SslApplicationProtocol.Http2]);
            await tls.AuthenticateAsClientAsync(options);
            await await Task.WhenAny(WriteAsync(new BufferedStream(tls, BufferSize)), ReadAsync(new BufferedStream(tls, BufferSize)));
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            foreach (var stream in _open.Keys)
                End(stream, isAnswered: false);
        }
    }

    private async Task WriteAsync(Stream output)
    {
        while (await _outgoing.Reader.WaitToReadAsync())
        {
            while (_outgoing.Reader.TryRead(out var frames))
                await output.WriteAsync(frames);
            await output.FlushAsync();
        }
    }

    private async Task ReadAsync(Stream input)
    {
        var header = new byte[HeaderLength];
        while (true)
        {
            await input.ReadExactlyAsync(header);
            var (type, flags, stream) = (header[3], header[4], BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(5)));
            var payload = new byte[BinaryPrimitives.ReadInt32BigEndian(header) >>> 8];
            await input.ReadExactlyAsync(payload);
            if (type == Settings && flags != Ack)
                Send(Frame(Settings, Ack, 0, []));
            if (type == Data && _open.TryGetValue(stream, out var answer))
                answer.Body = [.. answer.Body, .. payload];
            if (type == Reset || (type is Data or Headers && (flags & EndStream) != 0))
                End(stream, isAnswered: type != Reset);
        }
    }

    private sealed class Answer() : TaskCompletionSource<byte[]?>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public byte[] Body { get; set; } = [];
    }
}
