using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;

namespace ActorDist.Pbm.Protocol;

/// <summary>A connection to one node. It performs the handshake, caches the palettes and runs one command at a time.</summary>
internal sealed class PbmConnection : IAsyncDisposable
{
    private const int MaxUnansweredPings = 2;
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CancelPatience = TimeSpan.FromSeconds(2);

    private readonly Stream _stream;
    private readonly Channel<PbmFrames.Incoming> _frames = Channel.CreateBounded<PbmFrames.Incoming>(256);
    private readonly SemaphoreSlim _sending = new(1, 1);
    private readonly CancellationTokenSource _closing = new();
    private Task _receiving = Task.CompletedTask;
    private Task _pinging = Task.CompletedTask;
    private long _lastId;
    private int _unansweredPings;
    private volatile PbmFrames.Incoming? _lastPong;

    private PbmConnection(Stream stream, NodeAddress address) => (_stream, Address) = (stream, address);

    public NodeAddress Address { get; }

    public bool UsesTls => _stream is SslStream;

    /// <summary>The cluster that listed this node, or null if the user chose its address.</summary>
    public ExpectedCluster? ListedBy { get; set; }

    /// <summary>The intended node, if pbm fell back to this one.</summary>
    public string? InsteadOf { get; set; }

    /// <summary>Whether a node that stops answering pings, as a paused one does, counts as lost.</summary>
    public bool DetectsSilence { get; set; }

    public bool IsLost => _receiving.IsCompleted || _frames.Reader.Completion.IsCompleted;

    /// <summary>The node's handshake reply: its name, version, palettes and known peers.</summary>
    public PbmFrames.Incoming Hello { get; private set; } = null!;

    public IReadOnlyList<PbmFrames.Palette> Palettes => Hello.Palettes ?? [];

    /// <summary>The node's current epoch for short-lived idempotency keys, or null if it knows none.</summary>
    public long? KeyEpoch => (_lastPong ?? Hello).Epoch;

    /// <exception cref="CannotConnectException">The connection failed, timed out or was rejected.</exception>
    public static Task<PbmConnection> OpenAsync(NodeAddress address, string? token, TimeSpan limit, CancellationToken cancel) =>
        OpenAsync(address, token, tokenNeedsTls: false, limit, cancel);

    /// <summary>Connects. With <paramref name="tokenNeedsTls"/>, the greeting on a plain connection omits the token.</summary>
    /// <exception cref="CannotConnectException">The connection failed, timed out or was rejected.</exception>
    public static async Task<PbmConnection> OpenAsync(
        NodeAddress address, string? token, bool tokenNeedsTls, TimeSpan limit, CancellationToken cancel)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(limit);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        var connection = new PbmConnectionGuard(socket);
        try
        {
            await socket.ConnectAsync(address.Host, address.Port, patience.Token);
            var opened = connection.Adopt(new PbmConnection(await PrivateStream.OpenAsync(socket, address, patience.Token), address));
            var withholdsToken = tokenNeedsTls && !opened.UsesTls;
            await opened.GreetAsync(withholdsToken ? null : token, patience.Token);
            return connection.Release();
        }
        catch (SocketException refused)
        {
            throw new CannotConnectException(
                $"cannot connect to {address} ({refused.SocketErrorCode}); is the node running, and is this its command port?");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new CannotConnectException($"{address} did not answer within {limit.TotalSeconds:0.#} s");
        }
        finally
        {
            await connection.DisposeAsync();
        }
    }

    /// <summary>
    /// Runs a command and yields its responses. On cancellation, it sends a cancel frame and waits briefly for confirmation. The connection
    /// stays usable.
    /// </summary>
    /// <exception cref="CannotConnectException">The connection ended before the final response.</exception>
    public async IAsyncEnumerable<PbmFrames.Incoming> RunAsync(
        IReadOnlyList<string> words, [EnumeratorCancellation] CancellationToken cancel, bool tables = false, string? key = null)
    {
        var id = ++_lastId;
        await SendAsync(new PbmFrames.Outgoing("run") { Id = id, Words = words, Terminal = tables, Key = key }, cancel);
        while (true)
        {
            PbmFrames.Incoming frame;
            try
            {
                frame = await ReceiveAsync(cancel);
            }
            catch (OperationCanceledException)
            {
                await CancelAsync(id);
                throw;
            }

            if (frame is { Type: "error" })
                frame = frame with { Type = "response", Id = id, Msg = frame.Message, Error = true, Final = true };
            if (frame.Id != id)
                continue;
            yield return frame;
            if (frame.Final == true)
                yield break;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        _frames.Writer.TryComplete();
        await _stream.DisposeAsync();
        await Task.WhenAll(_receiving, _pinging);
        _sending.Dispose();
        _closing.Dispose();
    }

    private async Task GreetAsync(string? token, CancellationToken cancel)
    {
        _receiving = ReceiveAllAsync();
        await SendAsync(new PbmFrames.Outgoing("hello") { Protocol = PbmFrames.Protocol, Token = token }, cancel);
        var frame = await ReceiveAsync(cancel);
        if (frame is not { Type: "hello" })
        {
            var reason = frame.Message ?? $"unexpected frame '{frame.Type}'";
            throw new CannotConnectException($"{Address} refused: {reason}")
            {
                IsRefusal = true,
                Cluster = frame.Cluster,
                UsesTls = UsesTls,
            };
        }

        Hello = frame;
        _pinging = PingAsync();
    }

    private async Task CancelAsync(long id)
    {
        using var patience = new CancellationTokenSource(CancelPatience);
        try
        {
            await SendAsync(new PbmFrames.Outgoing("cancel") { Id = id }, patience.Token);
            while (await ReceiveAsync(patience.Token) is var frame && !(frame.Id == id && frame.Final == true))
            {
            }
        }
        catch (OperationCanceledException)
        {
            // Stop waiting for the confirmation. Late responses are recognized by their ID and ignored.
        }
    }

    private async Task<PbmFrames.Incoming> ReceiveAsync(CancellationToken cancel)
    {
        try
        {
            return await _frames.Reader.ReadAsync(cancel);
        }
        catch (ChannelClosedException closed)
        {
            throw new CannotConnectException(closed.InnerException?.Message ?? $"{Address} closed the connection");
        }
    }

    private async Task SendAsync(PbmFrames.Outgoing frame, CancellationToken cancel)
    {
        var line = FrameText.Write(frame);
        await _sending.WaitAsync(cancel);
        try
        {
            await _stream.WriteAsync(line, cancel);
        }
        catch (IOException)
        {
            throw new CannotConnectException($"{Address} closed the connection");
        }
        finally
        {
            _sending.Release();
        }
    }

    private async Task ReceiveAllAsync()
    {
        Exception? end = null;
        try
        {
            using var lines = new StreamReader(_stream, bufferSize: 16 * 1024, leaveOpen: true);
            while (await lines.ReadLineAsync(_closing.Token) is { } line)
            {
                var frame = FrameText.Read(line);
                Volatile.Write(ref _unansweredPings, 0);
                if (frame is { Type: "pong" })
                    _lastPong = frame;
                else
                    await _frames.Writer.WriteAsync(frame, _closing.Token);
            }
        }
        catch (JsonException)
        {
            end = new CannotConnectException($"{Address} does not speak the command protocol of ActorDist, or broke off an answer");
        }
        catch (Exception broken) when (broken is IOException or OperationCanceledException or ObjectDisposedException or ChannelClosedException)
        {
            end = new CannotConnectException($"{Address} closed the connection");
        }

        _frames.Writer.TryComplete(end);
    }

    // Sends keep-alives, so that the node does not drop a client that is idle or only reads a stream.
    private async Task PingAsync()
    {
        using var timer = new PeriodicTimer(PingInterval);
        try
        {
            while (await timer.WaitForNextTickAsync(_closing.Token))
            {
                // Pongs may be queued behind unread frames, so do not count that as silence.
                if (Interlocked.Increment(ref _unansweredPings) > MaxUnansweredPings && DetectsSilence && _frames.Reader.Count == 0)
                    _frames.Writer.TryComplete(new CannotConnectException($"{Address} has stopped answering"));
                await SendAsync(new PbmFrames.Outgoing("ping"), _closing.Token);
            }
        }
        catch (Exception ended) when (ended is OperationCanceledException or CannotConnectException or ObjectDisposedException)
        {
            // The receiving side reports the end of the connection.
        }
    }

    private sealed class PbmConnectionGuard(Socket socket) : IAsyncDisposable
    {
        private PbmConnection? _connection;
        private bool _released;

        public PbmConnection Adopt(PbmConnection connection) => _connection = connection;

        public PbmConnection Release()
        {
            _released = true;
            return _connection!;
        }

        public async ValueTask DisposeAsync()
        {
            if (_released)
                return;
            if (_connection is not null)
                await _connection.DisposeAsync();
            else
                socket.Dispose();
        }
    }
}
