using System.Net;
using System.Net.Sockets;

namespace ActorDist.Testbed.Processes;

/// <summary>
/// Allocates free loopback ports below Linux's ephemeral range. In that range, the kernel could give a stopped node's port to an outgoing
/// connection, and a probe could connect to itself.
/// </summary>
internal static class FreePorts
{
    private const int First = 20000;
    private const int Last = 32000;
    private static readonly Lock Gate = new();

    // Start at a random port, so that concurrent labs rarely collide.
    private static int Candidate = Random.Shared.Next(First, Last);

    /// <summary>A port that is free now and that this process was not given before.</summary>
    /// <exception cref="ClusterException">Every port of the range is taken.</exception>
    public static int Next()
    {
        lock (Gate)
        {
            for (var tries = First; tries < Last; tries++)
            {
                var port = Candidate;
                Candidate = port + 1 < Last ? port + 1 : First;
                if (IsFree(port))
                {
                    return port;
                }
            }
        }

        throw new ClusterException($"No port from {First} to {Last} is free on {NodeSpec.Loopback}; end what listens there.");
    }

    /// <summary>Checks the ports of a process before it starts.</summary>
    /// <exception cref="ClusterException">One of them is taken.</exception>
    public static void Require(string process, IEnumerable<int> ports)
    {
        if (ports.Where(port => !IsFree(port)).ToList() is [var taken, ..])
        {
            throw new ClusterException($"{process} cannot start: another process listens on {NodeSpec.Loopback}:{taken}. End it, or give "
                + "the cluster other ports: cluster.sh up N --free-ports");
        }
    }

    /// <summary>Whether a loopback port can be bound.</summary>
    public static bool IsFree(int port)
    {
        using var probe = new TcpListener(IPAddress.Parse(NodeSpec.Loopback), port);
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
