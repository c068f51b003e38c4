using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Management.Pbm;

/// <summary>Gives each pbm client a session of the <see cref="CommandHost"/>. Bad input or slow reading affects only that client.</summary>
internal sealed class CommandServer(ListenerSettings options, PbmListenerIdentity identity, Func<CancellationToken, Task<IActorRef>> host)
{
    private int _clients;

    /// <summary>Serves a client until either side ends the connection, and returns the reason for the log.</summary>
    public async Task<string> ServeAsync(ClientConnection connection)
    {
        var clients = Interlocked.Increment(ref _clients);
        try
        {
            if (clients > options.MaxClients)
                return await RefuseAsync(connection, $"{options.MaxClients} clients are connected, the limit; try again later");
            return await new ClientConversation(connection, options, identity).RunAsync(() => host(connection.Closed));
        }
        finally
        {
            Interlocked.Decrement(ref _clients);
        }
    }

    public Task<string> RefuseAsync(ClientConnection connection, string why) =>
        new ClientConversation(connection, options, identity).RefuseAsync(why);
}
