using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using ActorDist.Cluster.Remoting;
using ActorDist.Faults.Hocon;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;
using AkkaTransport = Akka.Remote.Transport.Transport;

namespace ActorDist.Cluster.Tls;

/// <summary>
/// An Akka.Remote transport with mutual TLS, using the same framing and scheme as Akka's own. That one terminates the actor system if a
/// peer disconnects during a handshake.
/// </summary>
internal sealed class TlsTransport : AkkaTransport
{
    /// <summary>The maximum number of concurrent inbound handshakes. Further connections are closed immediately.</summary>
    private const int MaxHandshakes = 256;

    private readonly ConcurrentDictionary<TlsAssociation, byte> _associations = new(ReferenceEqualityComparer.Instance);
    private readonly CancellationTokenSource _closing = new();
    private readonly ConnectionAttempts _attempts;
    private readonly TlsSetup _tls;
    private readonly ILoggingAdapter _log;
    private readonly TimeSpan _patience;
    private readonly RepeatedFault _strangers;
    private Socket? _listener;
    private Address _self = null!;
    private int _handshakes;

    /// <summary>Created by Akka.</summary>
    /// <param name="system">The actor system, which has a <see cref="TlsSetup"/>.</param>
    /// <param name="config">The section <c>akka.remote.dot-netty.tcp</c>.</param>
    public TlsTransport(ActorSystem system, Config config)
    {
        _tls = system.Settings.Setup.Get<TlsSetup>() is { HasValue: true, Value: var setup }
            ? setup
            : throw new ConfigurationException($"{nameof(TlsTransport)} needs a {nameof(TlsSetup)}.");
        (System, Config, SchemeIdentifier) = (system, config, "ssl.tcp");
        MaximumPayloadBytes = config.Size("maximum-frame-size");
        _patience = config.Time("connection-timeout");
        _log = Logging.GetLogger(system, typeof(TlsTransport));
        _attempts = new ConnectionAttempts(new PeerHandshakes(IdentifiedPeers.Start(system).Contains));
        _strangers = new RepeatedFault(TimeProvider.System);
    }

    /// <inheritdoc/>
    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var (host, port) = (Config.GetString("hostname"), Config.Whole("port"));
        var address = IPAddress.Parse(host);
        _listener = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (address.Equals(IPAddress.IPv6Any))
            _listener.DualMode = true;
        _listener.Bind(new IPEndPoint(address, port));
        _listener.Listen(Config.GetInt("backlog", 4096));
        var announced = Config.GetString("public-hostname") is { Length: > 0 } name ? name : host;
        var announcedPort = Config.GetInt("public-port") is > 0 and var other ? other : ((IPEndPoint)_listener.LocalEndPoint!).Port;
        _self = new Address(SchemeIdentifier, System.Name, announced.Contains(':') && announced[0] != '[' ? $"[{announced}]" : announced, announcedPort);
        var listener = new TaskCompletionSource<IAssociationEventListener>(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = AcceptAsync(_listener, listener.Task);
        return Task.FromResult((_self, listener));
    }

    /// <inheritdoc/>
    public override bool IsResponsibleFor(Address remote) => true;

    /// <summary>Opens an association. An error fails only this attempt.</summary>
    public override Task<AssociationHandle> Associate(Address remoteAddress) => _attempts.ConnectAsync(remoteAddress, OpenAsync);

    private async Task<AssociationHandle> OpenAsync(Address remoteAddress)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(_closing.Token);
        patience.CancelAfter(_patience);
        Socket? socket = null;
        try
        {
            var host = remoteAddress.Host!.Trim('[', ']');
            socket = await HedgedConnect.OpenAsync(
                () => ConnectAsync(host, remoteAddress.Port!.Value, patience.Token), surplus => surplus.Dispose(),
                HedgedConnect.Interval, patience.Token);
            string? refusal = null;
            var stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
            try
            {
                await stream.AuthenticateAsClientAsync(
                    new SslClientAuthenticationOptions
                    {
                        TargetHost = host,
                        ClientCertificateContext = _tls.Certificate.Context,
                        CertificateChainPolicy = TrustAnchors.Offline(),
                        RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                            (refusal = _tls.Refusal(certificate, chain, errors, _tls.ChecksNames)) is null,
                    },
                    patience.Token);
            }
            catch (AuthenticationException e)
            {
                throw new InvalidAssociationException($"TLS handshake with {remoteAddress} failed: {refusal ?? e.Message}");
            }

            return Watch(new TlsAssociation(_self, remoteAddress, stream, MaximumPayloadBytes, Ended));
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            socket?.Dispose();
            throw new InvalidAssociationException(e is OperationCanceledException
                ? $"No connection with {remoteAddress} within {_patience.TotalSeconds:0.#} s"
                : $"No connection with {remoteAddress}: {e.Message}");
        }
        catch (InvalidAssociationException)
        {
            socket?.Dispose();
            throw;
        }
        finally
        {
            // Ends the attempts that were overtaken.
            await patience.CancelAsync();
        }
    }

    /// <inheritdoc/>
    public override async Task<bool> Shutdown()
    {
        await _closing.CancelAsync();
        _listener?.Dispose();

        // In a partition, queued frames are never sent, and waiting for them delays the node's restart.
        var flushWait = System.Settings.Config.GetTimeSpan("akka.remote.flush-wait-on-shutdown");
        await Task.WhenAll(_associations.Keys.Select(association => association.CloseAsync(flushWait)));
        return true;
    }

    private async Task<Socket> ConnectAsync(string host, int port, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(host, port, cancellation);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task AcceptAsync(Socket socket, Task<IAssociationEventListener> ready)
    {
        try
        {
            var listener = await ready.WaitAsync(_closing.Token);
            while (!_closing.IsCancellationRequested)
            {
                var connection = await AcceptAsync(socket);
                if (connection is not null)
                    _ = WelcomeAsync(connection, listener);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
        {
            // The transport was shut down.
        }
    }

    /// <returns>Null if accepting failed, e.g. because all file descriptors are in use.</returns>
    private async Task<Socket?> AcceptAsync(Socket socket)
    {
        try
        {
            return await socket.AcceptAsync(_closing.Token);
        }
        catch (SocketException e)
        {
            if (_strangers.IsNews(e.Message))
                _log.Warning("A peer's connection could not be accepted: {Error}", e.Message);
            await Task.Delay(TimeSpan.FromMilliseconds(100), _closing.Token);
            return null;
        }
    }

    private async Task WelcomeAsync(Socket socket, IAssociationEventListener listener)
    {
        var guard = _attempts.BeginAccept();
        var remote = (IPEndPoint)socket.RemoteEndPoint!;
        var accepted = Interlocked.Increment(ref _handshakes) <= MaxHandshakes;
        var refusal = accepted ? null : $"{MaxHandshakes} TLS handshakes are already in progress";
        var stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
        try
        {
            if (accepted)
            {
                socket.NoDelay = true;
                using var patience = CancellationTokenSource.CreateLinkedTokenSource(_closing.Token);
                patience.CancelAfter(_patience);
                await stream.AuthenticateAsServerAsync(
                    new SslServerAuthenticationOptions
                    {
                        ServerCertificateContext = _tls.Certificate.Context,
                        ClientCertificateRequired = _tls.AsksClients,
                        CertificateChainPolicy = TrustAnchors.Offline(),
                        RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                            !_tls.AsksClients || (refusal = _tls.Refusal(certificate, chain, errors, checksNames: false)) is null,
                    },
                    patience.Token);
                var address = new Address(SchemeIdentifier, System.Name, $"{Plain(remote.Address)}", remote.Port);
                var association = Watch(new TlsAssociation(_self, address, stream, MaximumPayloadBytes, Ended));
                listener.Notify(new InboundAssociation(guard(association)));
                return;
            }
        }
        catch (Exception e) when (e is AuthenticationException or IOException or OperationCanceledException or ObjectDisposedException or SocketException)
        {
            refusal ??= e is OperationCanceledException ? $"the handshake timed out after {_patience.TotalSeconds:0.#} s" : e.Message;
        }
        finally
        {
            Interlocked.Decrement(ref _handshakes);
        }

        await stream.DisposeAsync();
        if (!_closing.IsCancellationRequested && _strangers.IsNews($"{remote.Address} {refusal}"))
            _log.Warning("A connection from {Remote} was rejected: {Reason}", remote, refusal);
    }

    private TlsAssociation Watch(TlsAssociation association)
    {
        _associations.TryAdd(association, 0);
        association.Start();

        // A handshake may complete after the shutdown has closed the other connections. The process may live on.
        if (_closing.IsCancellationRequested)
            _ = association.CloseAsync(TimeSpan.Zero);
        return association;
    }

    private void Ended(TlsAssociation association, string? fault)
    {
        _associations.TryRemove(association, out _);
        if (fault is not null && !_closing.IsCancellationRequested && _strangers.IsNews($"{association.RemoteAddress.Host} {fault}"))
            _log.Warning("The connection with {Remote} broke: {Reason}", association.RemoteAddress, fault);
    }

    private static string Plain(IPAddress address)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return plain.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{plain}]" : plain.ToString();
    }
}
