using System.Net;
using ActorDist.Cluster.Commands;
using Akka.Actor;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.Extensions.Logging;

namespace ActorDist.Node.Commands;

/// <summary>
/// The pbm listener. It gives each TCP client a session of the <see cref="CommandHost"/>. Bad input or slow reading affects only that
/// client's connection.
/// </summary>
internal sealed partial class CommandDoor(
    ListenerSettings options, CommandDoorIdentity identity, Func<CancellationToken, Task<IActorRef>> host, ILogger<CommandDoor> log)
    : ConnectionHandler
{
    private int _clients;

    /// <inheritdoc/>
    public override async Task OnConnectedAsync(ConnectionContext connection)
    {
        var client = connection.RemoteEndPoint?.ToString() ?? connection.ConnectionId;
        var accepted = Interlocked.Increment(ref _clients) <= options.MaxClients;
        try
        {
            Connected(client);
            var conversation = new ClientConversation(connection, client, options, identity);
            var reason = !IsPrivate(connection)
                ? await conversation.RefuseAsync("connections from other machines require TLS; upgrade pbm")
                : accepted
                ? await conversation.RunAsync(() => host(connection.ConnectionClosed))
                : await conversation.RefuseAsync($"{options.MaxClients} clients are connected, the limit; try again later");
            Disconnected(client, reason);
        }
        finally
        {
            Interlocked.Decrement(ref _clients);
        }
    }

    /// <summary>If the listener has a certificate, all connections except loopback ones must use TLS.</summary>
    private bool IsPrivate(ConnectionContext connection) =>
        !options.RequiresTls
        || connection.Features.Get<ITlsHandshakeFeature>() is not null
        || connection.RemoteEndPoint is IPEndPoint { Address: var client } && IPAddress.IsLoopback(client);

    [LoggerMessage(Level = LogLevel.Information, Message = "Command client {Client} connected")]
    private partial void Connected(string client);

    [LoggerMessage(Level = LogLevel.Information, Message = "Command client {Client} disconnected: {Reason}")]
    private partial void Disconnected(string client, string reason);
}
