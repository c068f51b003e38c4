using System.Net;
using System.Net.Sockets;
using ActorDist.Core.Membership;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>Connects once to a member's hello port and classifies the result.</summary>
internal static class HelloProbe
{
    /// <summary>Far longer than a healthy network and a live process need, even on a busy machine.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(150);

    /// <summary>Checks whether the given incarnation answers at its hello address.</summary>
    public static async Task<ProbeResult> LookAsync(IPEndPoint endPoint, MemberKey member)
    {
        using var bound = new CancellationTokenSource(Timeout);
        using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            Refusals.ReportAtOnce(socket);
            await socket.ConnectAsync(endPoint, bound.Token);
            // A socket that connected to itself proves nothing. This happens if the OS picks the unused target port as the source port.
            if (Equals(socket.LocalEndPoint, socket.RemoteEndPoint))
                return ProbeResult.Ambiguous;
        }
        catch (OperationCanceledException)
        {
            return ProbeResult.Ambiguous;
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode switch
            {
                SocketError.ConnectionRefused => Refusals.IsByTcp(socket) ? ProbeResult.Refused : ProbeResult.Ambiguous,
                SocketError.ConnectionReset or SocketError.ConnectionAborted => ProbeResult.Reset,
                _ => ProbeResult.Ambiguous,
            };
        }

        try
        {
            return Judge(await ReadLineAsync(socket, bound.Token), member);
        }
        catch (OperationCanceledException)
        {
            return ProbeResult.Silent;
        }
        catch (SocketException)
        {
            return ProbeResult.Reset;
        }
    }

    private static ProbeResult Judge(ReadOnlyMemory<byte> line, MemberKey member)
    {
        if (line.IsEmpty)
            return ProbeResult.Reset;
        var speaker = HelloText.Decode(line.Span);
        if (speaker is null)
            return ProbeResult.Ambiguous;
        return speaker == member ? ProbeResult.Hello : ProbeResult.OtherIncarnation;
    }

    /// <summary>Reads until a newline, the end of the stream or the size limit.</summary>
    private static async Task<ReadOnlyMemory<byte>> ReadLineAsync(Socket socket, CancellationToken cancellation)
    {
        var buffer = new byte[HelloText.MaxBytes];
        var length = 0;
        while (length < buffer.Length)
        {
            var read = await socket.ReceiveAsync(buffer.AsMemory(length), cancellation);
            length += read;
            if (read == 0 || buffer.AsSpan(0, length).Contains((byte)'\n'))
                break;
        }

        return buffer.AsMemory(0, length);
    }
}
