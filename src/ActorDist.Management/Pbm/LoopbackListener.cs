using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;

namespace ActorDist.Management.Pbm;

/// <summary>
/// Accepts pbm clients until the actor system terminates. It has its own socket, because the application may have no Kestrel, and an
/// endpoint added to one would replace the application's configured URLs.
/// </summary>
internal static class LoopbackListener
{
    /// <summary>The first port to try. It avoids 9110, which belongs to Petabridge.Cmd even if that starts after this listener.</summary>
    private const int FirstPort = 9120;

    private const int LastPort = 9219;

    private static readonly TimeSpan AcceptRetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Binds the port, or the first free default port if it is null.</summary>
    public static Socket Bind(int? port)
    {
        for (var next = port ?? FirstPort; ; next++)
        {
            var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                listener.Bind(new IPEndPoint(IPAddress.Loopback, next));
                listener.Listen();
                return listener;
            }
            catch (Exception e) when (e is SocketException or ArgumentOutOfRangeException)
            {
                listener.Dispose();
                if (next == (port ?? LastPort))
                {
                    throw new ConfigurationException(
                        $"pbm cannot listen on 127.0.0.1:{next}. Set ClusterDashboardOptions.PbmPort to a free port. {e.Message}", e);
                }
            }
        }
    }

    public static async Task RunAsync(Socket listener, CommandServer server, ActorSystem system)
    {
        using var stopping = new CancellationTokenSource();
        var accepting = AcceptAsync(stopping.Token);
        await Task.WhenAny(system.WhenTerminated);
        await stopping.CancelAsync();
        listener.Dispose();
        await accepting;

        async Task AcceptAsync(CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                try
                {
                    _ = ServeAsync(await listener.AcceptAsync(stop), server, system.Log, stop);
                }
                catch (Exception) when (stop.IsCancellationRequested)
                {
                    return;
                }
                catch (SocketException e)
                {
                    system.Log.Warning(e, "pbm could not accept a connection");
                    await Task.Delay(AcceptRetryDelay, CancellationToken.None);
                }
            }
        }
    }

    private static async Task ServeAsync(Socket socket, CommandServer server, ILoggingAdapter log, CancellationToken stop)
    {
        using var owned = socket;
        try
        {
            socket.NoDelay = true;
            await using var stream = new NetworkStream(socket);

            // Not disposed, because an actor may still abort the connection after it has ended.
            var aborted = new CancellationTokenSource();
            var client = $"{socket.RemoteEndPoint}";
            await server.ServeAsync(new ClientConnection(
                client, PipeReader.Create(stream), PipeWriter.Create(stream), _ => aborted.Cancel(), aborted.Token, stop));
            await DrainAsync(stream);
        }
        catch (Exception e)
        {
            log.Warning(e, "The connection of a pbm client failed");
        }
    }

    /// <summary>Closing a socket with unread input resets the connection, and the client could then lose the last frame.</summary>
    private static async Task DrainAsync(NetworkStream stream)
    {
        using var timeout = new CancellationTokenSource(CloseTimeout);
        try
        {
            stream.Socket.Shutdown(SocketShutdown.Send);
            await stream.CopyToAsync(Stream.Null, timeout.Token);
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException)
        {
            // The client has gone, or does not close its side.
        }
    }
}
