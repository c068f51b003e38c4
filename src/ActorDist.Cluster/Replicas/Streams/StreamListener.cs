using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using ActorDist.Cluster.Tls;
using Akka.Event;
using Google.Protobuf;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Accepts the streams of other nodes, and reads each on its own thread.</summary>
internal sealed class StreamListener : IDisposable
{
    /// <summary>The limit on inbound streams, of which each peer has one per store. Peers beyond the limit use Akka.Remote.</summary>
    private const int MaxConnections = 256;

    private static readonly TimeSpan AcceptRetry = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<Socket, byte> _connections = new();
    private readonly RepeatedFault _faults = new(TimeProvider.System);
    private readonly Socket _listener;
    private readonly Func<Stream, Stream> _authenticate;
    private readonly Action<IReadOnlyList<ReadOnlyMemory<byte>>> _receive;
    private readonly ILoggingAdapter _log;
    private volatile bool _isClosing;

    /// <param name="endPoint">The address to bind. Port 0 picks a free port.</param>
    /// <param name="authenticate">Returns the stream to read from a new connection, or throws <see cref="AuthenticationException"/>.</param>
    /// <param name="receive">
    /// Receives frames, which are valid during the call. <see cref="FormatException"/> or <see cref="InvalidProtocolBufferException"/>
    /// closes their connection.
    /// </param>
    /// <param name="log">Receives warnings about rejected connections.</param>
    /// <exception cref="SocketException">The port is in use.</exception>
    public StreamListener(
        IPEndPoint endPoint, Func<Stream, Stream> authenticate, Action<IReadOnlyList<ReadOnlyMemory<byte>>> receive, ILoggingAdapter log)
    {
        (_authenticate, _receive, _log) = (authenticate, receive, log);
        _listener = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (endPoint.Address.Equals(IPAddress.IPv6Any))
            _listener.DualMode = true;
        _listener.Bind(endPoint);
        _listener.Listen();
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!;
        new Thread(Accept) { IsBackground = true, Name = "replica-accept" }.Start();
    }

    /// <summary>The bound address.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>How long an unauthenticated client may hold a thread.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <inheritdoc/>
    public void Dispose()
    {
        _isClosing = true;
        _listener.Dispose();
        foreach (var connection in _connections.Keys)
            connection.Dispose();
    }

    private void Accept()
    {
        while (!_isClosing)
        {
            try
            {
                var connection = _listener.Accept();
                var remote = ((IPEndPoint)connection.RemoteEndPoint!).Address;
                if (_connections.Count >= MaxConnections)
                {
                    Warn($"Rejected a replica stream from {remote}: the limit of {MaxConnections} connections is reached");
                    connection.Dispose();
                    continue;
                }

                _connections.TryAdd(connection, 0);
                new Thread(() => Read(connection, remote)) { IsBackground = true, Name = "replica-stream" }.Start();
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException)
            {
                if (_isClosing)
                    return;
                Warn($"Could not accept a replica stream at {EndPoint}: {e.Message}");
                Thread.Sleep(AcceptRetry);
            }
        }
    }

    private void Read(Socket connection, IPAddress remote)
    {
        try
        {
            using var stream = Authenticate(connection);
            var reader = new FrameReader(stream);
            while (!_isClosing && reader.Read() is { Count: > 0 } frames)
                _receive(frames);
        }
        catch (Exception e) when (e is AuthenticationException or InvalidProtocolBufferException or FormatException)
        {
            Warn($"Rejected a replica stream from {remote}: {e.Message}");
        }
        catch (Exception e) when (e is IOException or SocketException or ObjectDisposedException)
        {
            _log.Debug("The replica stream from {Remote} ended: {Error}", remote, e.Message);
        }
        finally
        {
            connection.Dispose();
            _connections.TryRemove(connection, out _);
        }
    }

    private Stream Authenticate(Socket connection)
    {
        using var deadline = new Timer(_ => connection.Dispose(), state: null, HandshakeTimeout, Timeout.InfiniteTimeSpan);
        return _authenticate(StreamSockets.Open(connection));
    }

    private void Warn(string problem)
    {
        if (_faults.IsNews(problem))
            _log.Warning("{Problem}", problem);
    }
}
