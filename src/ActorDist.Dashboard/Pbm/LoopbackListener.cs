using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ActorDist.Node.Commands;

/// <summary>
/// Accepts pbm clients until the actor system terminates. It has its own socket, because an endpoint added to the application's
/// Kestrel would replace the application's configured URLs.
/// </summary>
internal static class LoopbackListener
{
    /// <summary>The first port to try. It avoids 9110, which belongs to Petabridge.Cmd even if that starts after this listener.</summary>
    private const int FirstPort = 9120;

    private const int LastPort = 9219;

    /// <summary>Binds the port, or the first free default port if it is null.</summary>
    public static async Task<IConnectionListener> BindAsync(int? port)
    {
        var transport = new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance);
        for (var next = port ?? FirstPort; ; next++)
        {
            try
            {
                return await transport.BindAsync(new IPEndPoint(IPAddress.Loopback, next));
            }
            catch (Exception e) when (e is AddressInUseException or SocketException or ArgumentOutOfRangeException)
            {
                if (next == (port ?? LastPort))
                {
                    throw new ConfigurationException(
                        $"pbm cannot listen on 127.0.0.1:{next}. Set ClusterDashboardOptions.PbmPort to a free port. {e.Message}", e);
                }
            }
        }
    }

    public static async Task RunAsync(IConnectionListener listener, ConnectionHandler handler, ActorSystem system)
    {
        using var stopped = new CancellationTokenSource();
        var accepting = AcceptAsync(stopped.Token);
        await Task.WhenAny(system.WhenTerminated);
        await listener.UnbindAsync(CancellationToken.None);
        await accepting;
        await stopped.CancelAsync();
        await listener.DisposeAsync();

        async Task AcceptAsync(CancellationToken stop)
        {
            while (await listener.AcceptAsync(stop) is { } connection)
                _ = ServeAsync(connection, stop);
        }

        async Task ServeAsync(ConnectionContext connection, CancellationToken stop)
        {
            try
            {
                await using (connection)
                await using (stop.Register(connection.Abort))
                    await handler.OnConnectedAsync(connection);
            }
            catch (Exception e)
            {
                system.Log.Warning(e, "The connection of pbm client {0} failed", connection.RemoteEndPoint);
            }
        }
    }
}
