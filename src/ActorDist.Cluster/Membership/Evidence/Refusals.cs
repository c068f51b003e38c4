using System.Net.Sockets;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Tells who refused a connection. A port that nobody listens at answers with a segment of TCP (RST); a firewall that rejects answers by ICMP,
/// and the socket's error is the same. Only the first says that the process is gone.
/// </summary>
internal static class Refusals
{
    // netinet/in.h and linux/tcp.h.
    private const int Tcp = 6;
    private const int TcpInfo = 11;

    /// <summary>Where struct tcp_info has tcpi_segs_in, the segments that came in; Linux has it since 4.2.</summary>
    private const int SegmentsIn = 140;

    /// <summary>Windows repeats a refused SYN for about 2 s before it reports the refusal, which is far longer than a probe waits.</summary>
    public static void ReportAtOnce(Socket socket)
    {
        // mstcpip.h: SIO_TCP_INITIAL_RTO, with the default round-trip time and TCP_INITIAL_RTO_NO_SYN_RETRANSMISSIONS.
        const int InitialRto = unchecked((int)0x98000011);
        try
        {
            if (OperatingSystem.IsWindowsVersionAtLeast(10, 0, 16299))
                socket.IOControl(InitialRto, [0, 0, 0xFE, 0], optionOutValue: null);
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.OperationNotSupported or SocketError.InvalidArgument)
        {
            // Wine lacks the option, and does not need it.
        }
    }

    /// <summary>Whether the refusal of a connection came from the machine's own TCP. Elsewhere than on Linux nothing tells, and it is taken for that.</summary>
    /// <param name="socket">The socket, whose asynchronous connection was refused just now; a synchronous one leaves no trace.</param>
    public static bool IsByTcp(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
            return true;
        Span<byte> info = stackalloc byte[SegmentsIn + sizeof(uint)];
        return socket.GetRawSocketOption(Tcp, TcpInfo, info) < info.Length
            || BitConverter.ToUInt32(info[SegmentsIn..]) > 0;
    }
}
