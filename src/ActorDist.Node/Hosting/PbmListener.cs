using System.Net;
using ActorDist.Management.Pbm;
using Akka.Actor;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace ActorDist.Node.Hosting;

/// <summary>The node's pbm listener. It passes Kestrel's connections to a <see cref="CommandServer"/>.</summary>
internal sealed partial class PbmListener(
    ListenerSettings options, PbmListenerIdentity identity, Func<CancellationToken, Task<IActorRef>> host, ILogger<PbmListener> log)
    : ConnectionHandler
{
    private readonly CommandServer _server = new(options, identity, host);
    private readonly bool _requiresTls = options.RequiresTls;

    /// <inheritdoc/>
    public override async Task OnConnectedAsync(ConnectionContext connection)
    {
        // Kestrel asks connections to end when the node stops. A raw connection must listen for that itself.
        var lifetime = connection.Features.Get<IConnectionLifetimeNotificationFeature>();
        var client = new ClientConnection(
            connection.RemoteEndPoint?.ToString() ?? connection.ConnectionId,
            connection.Transport.Input,
            connection.Transport.Output,
            why => connection.Abort(new ConnectionAbortedException(why)),
            connection.ConnectionClosed,
            lifetime?.ConnectionClosedRequested ?? CancellationToken.None);
        Connected(client.Client);
        var reason = IsPrivate(connection)
            ? await _server.ServeAsync(client)
            : await _server.RefuseAsync(client, "connections from other machines require TLS; upgrade pbm");
        Disconnected(client.Client, reason);
    }

    /// <summary>If the listener has a certificate, all connections except loopback ones must use TLS.</summary>
    private bool IsPrivate(ConnectionContext connection) =>
        !_requiresTls
        || connection.Features.Get<ITlsHandshakeFeature>() is not null
        || connection.RemoteEndPoint is IPEndPoint { Address: var client } && IPAddress.IsLoopback(client);

    [LoggerMessage(Level = LogLevel.Information, Message = "Command client {Client} connected")]
    private partial void Connected(string client);

    [LoggerMessage(Level = LogLevel.Information, Message = "Command client {Client} disconnected: {Reason}")]
    private partial void Disconnected(string client, string reason);
}
