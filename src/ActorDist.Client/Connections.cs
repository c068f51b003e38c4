using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Tls;

namespace ActorDist.Client;

/// <summary>The connection pools of one client.</summary>
/// <remarks>
/// A TLS handshake costs a node as much CPU time as dozens of requests, so a burst must not start one per request. HTTP/2 shares one
/// connection. The limits here matter if a proxy offers only HTTP/1.1. Plain connections are cheap, and have no limit.
/// </remarks>
internal sealed class Connections : IDisposable
{
    private const int MaxHttp1Connections = 16;

    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongPollConnectInterval = TimeSpan.FromMilliseconds(10);

    private readonly Dictionary<PoolKey, SingleRequests> _pools = [];
    private readonly SemaphoreSlim _connectTurn = new(1);
    private readonly ClientOptions _options;

    public Connections(ClientOptions options)
    {
        _options = options;
        AddPools(isLoopback: true);
        AddPools(isLoopback: false);
    }

    public static bool UsesTls(Uri node) => node.Scheme is "https";

    public SingleRequests PoolFor(Uri node, Lane lane)
    {
        Lane? tlsLane = UsesTls(node) ? lane : null;
        return _pools[new PoolKey(node.IsLoopback, tlsLane)];
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var pool in _pools.Values)
            pool.Dispose();
    }

    private void AddPools(bool isLoopback)
    {
        _pools[new PoolKey(isLoopback, TlsLane: null)] = new SingleRequests(CreateHandler(isLoopback));
        foreach (var lane in Enum.GetValues<Lane>())
            _pools[new PoolKey(isLoopback, lane)] = new SingleRequests(CreateTlsHandler(isLoopback, lane));
    }

    private SocketsHttpHandler CreateHandler(bool isLoopback)
    {
        var handler = new SocketsHttpHandler
        {
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            // With http_proxy set, .NET would ask the proxy for its own 127.0.0.1.
            UseProxy = !isLoopback,
        };
        if (_options.Timeout > TimeSpan.Zero)
            handler.ConnectTimeout = _options.Timeout / 2;

        return handler;
    }

    private SocketsHttpHandler CreateTlsHandler(bool isLoopback, Lane lane)
    {
        var handler = CreateHandler(isLoopback);
        handler.EnableMultipleHttp2Connections = true;

        // An HTTP/2 connection outlives a request that times out. Only a ping reveals that the connection is dead.
        handler.KeepAlivePingDelay = PingInterval;
        handler.KeepAlivePingTimeout = PingTimeout;

        // Each long poll needs an HTTP/1.1 connection of its own, so only the rate of new ones can be limited.
        if (lane == Lane.LongPoll)
            handler.ConnectCallback = ConnectInTurnAsync;
        else
            handler.MaxConnectionsPerServer = MaxHttp1Connections;

        if (_options.Authority.Count > 0)
            handler.SslOptions = TrustAnchors.ClientOptions((_, certificate, chain, errors) => IsTrusted(certificate, chain, errors));

        return handler;
    }

    private async ValueTask<Stream> ConnectInTurnAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        await _connectTurn.WaitAsync(cancellation);
        await Task.Delay(LongPollConnectInterval, CancellationToken.None);
        _connectTurn.Release();

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private bool IsTrusted(X509Certificate? certificate, X509Chain? sent, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None)
            return true;

        // The cluster CA can resolve only chain errors, not a host name mismatch.
        if (errors != SslPolicyErrors.RemoteCertificateChainErrors || certificate is not X509Certificate2 shown)
            return false;

        return TrustAnchors.Refusal(_options.Authority, shown, TrustAnchors.SentWith(sent)) is null;
    }

    private sealed record PoolKey(bool IsLoopback, Lane? TlsLane);
}
