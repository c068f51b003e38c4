using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Networking;

/// <summary>The links between machines. All machines share the loopback address, and a port belongs to the one that last listened on it.</summary>
internal static class Network
{
    private const int FirstEphemeralPort = 32768;
    private const int EphemeralPorts = 28000;

    private static readonly TimeSpan LeastLatency = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan MostLatency = TimeSpan.FromMilliseconds(2);
    private static readonly Dictionary<(Machine, Machine), Link> Links = [];
    private static int PortsUsed;

    /// <summary>The last listener on each port, which may be closed.</summary>
    public static Dictionary<int, TcpSocket> Listeners { get; } = [];

    /// <summary>Sockets that are open, or that still have packets to send.</summary>
    public static List<TcpSocket> Sockets { get; } = [];

    /// <summary>The first attempt to connect to each port that has never had a listener. The program may expect a real server there.</summary>
    public static SortedDictionary<int, string> UnknownPorts { get; } = [];

    public static Link Between(Machine from, Machine to) =>
        Links.TryGetValue((from, to), out var link) ? link : Links[(from, to)] = new Link(from, to);

    public static TimeSpan ArrivalOver(Link link, int bytes = 0) =>
        Scheduler.Now + link.Delay + (link.Shaper?.Invoke(bytes) ?? TimeSpan.Zero) + Scheduler.Random.Between(LeastLatency, MostLatency);

    public static int FreePort()
    {
        var port = FirstEphemeralPort + (PortsUsed++ % EphemeralPorts);
        return Listeners.ContainsKey(port) ? FreePort() : port;
    }

    public static void Retransmit()
    {
        foreach (var socket in Sockets.ToArray())
            socket.Transmit();
    }

    public static void CloseSockets(SimulatedProcess process) => Sockets.FindAll(socket => socket.Owner == process).ForEach(socket => socket.Close());

    /// <summary>Resets a machine's open connections, and returns their number.</summary>
    public static int ResetConnections(Machine machine) => Sockets.Count(socket => socket.Owner.Machine == machine && socket.Reset());
}
