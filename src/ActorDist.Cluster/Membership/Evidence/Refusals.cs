using System.Net.Sockets;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Distinguishes a closed port (TCP RST) from a firewall rejection (ICMP). Both give the same socket error, but only the first shows that
/// the process is gone.
/// </summary>
internal static class Refusals
{
    // netinet/in.h and linux/tcp.h.
    private const int Tcp = 6;
    private const int TcpInfo = 11;

    /// <summary>The offset of tcpi_segs_in (segments received) in struct tcp_info. Available since Linux 4.2.</summary>
    private const int SegmentsIn = 140;

    /// <summary>
    /// Windows repeats a refused SYN for about 2 s before it reports the refusal, which is far longer than a probe waits.
    /// </summary>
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
            // Ignore the error: Wine lacks the option, and does not need it.
        }
    }

    /// <summary>Whether a TCP RST caused the refusal. Only Linux exposes this, so other systems assume true.</summary>
    /// <param name="socket">A socket whose asynchronous connect was just refused. A synchronous connect does not retain the
    /// counters.</param>
    public static bool IsByTcp(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
            return true;
        Span<byte> info = stackalloc byte[SegmentsIn + sizeof(uint)];
        return socket.GetRawSocketOption(Tcp, TcpInfo, info) < info.Length
            || BitConverter.ToUInt32(info[SegmentsIn..]) > 0;
    }
}
