using System.Net;
using System.Net.Sockets;

namespace ActorDist.Testing;

/// <summary>
/// Loopback ports for servers that must know their port before they start. They are below the ephemeral range, from which an outgoing
/// connection could take one first, and below the ports of the testbed.
/// </summary>
internal static class TestPorts
{
    private const int First = 11000;
    private const int Count = 9000;

    // Test projects run at the same time, so each starts elsewhere.
    private static int Taken = Random.Shared.Next(Count);

    /// <summary>A port that is free now, and that this process was not given before.</summary>
    public static int Next() => Enumerable.Range(0, Count).Select(_ => First + (Interlocked.Increment(ref Taken) % Count)).First(IsFree);

    private static bool IsFree(int port)
    {
        using var probe = new TcpListener(IPAddress.Loopback, port);
        try
        {
            probe.Start();
            return true;
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
        {
            return false;
        }
    }
}
