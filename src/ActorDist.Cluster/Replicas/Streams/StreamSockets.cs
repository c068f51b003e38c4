using System.Net;
using System.Net.Sockets;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>The TCP options of replica streams.</summary>
internal static class StreamSockets
{
    /// <summary>Linux's TCP_USER_TIMEOUT. Without it, TCP retransmits into a blocked port for about 15 minutes.</summary>
    private const int TcpUserTimeout = 18;

    private const int SilenceSeconds = 3;

    public static async Task<Stream> ConnectAsync(EndPoint endPoint, CancellationToken cancellation)
    {
        var socket = endPoint is IPEndPoint
            ? new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp)
            : new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(endPoint, cancellation);
            return Open(socket);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Wraps a connected socket, which fails once the peer's kernel stops acknowledging. Unlike a heartbeat, this does not mistake a slow
    /// disk or a short pause for a broken network.
    /// </summary>
    public static NetworkStream Open(Socket socket)
    {
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, optionValue: true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 1);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 1);
        if (OperatingSystem.IsLinux())
            socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes(SilenceSeconds * 1000));
        return new NetworkStream(socket, ownsSocket: true);
    }
}
