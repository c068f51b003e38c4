using System.Net;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Networking;

/// <summary>The machines' addresses, their listeners and the links between them.</summary>
internal static class Network
{
    private const int FirstEphemeralPort = 32768;
    private const int EphemeralPorts = 28000;

    private static readonly TimeSpan LeastLatency = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan MostLatency = TimeSpan.FromMilliseconds(2);
    private static readonly Dictionary<(Machine, Machine), Link> Links = [];
    private static int PortsUsed;

    /// <summary>
    /// The listeners on each port, oldest first. A closed listener stays until another one listens, to identify the port's machine.
    /// </summary>
    public static Dictionary<int, List<TcpSocket>> Listeners { get; } = [];

    /// <summary>The machines that have an address.</summary>
    public static List<Machine> Machines { get; } = [];

    /// <summary>The source address of the scenario's connections to those machines.</summary>
    public static IPAddress ScenarioAddress { get; } = new([10, 0, 0, 1]);

    /// <summary>Runs when the scenario reads data from a socket.</summary>
    public static Action? ScenarioReceived { get; set; }

    /// <summary>Sockets that are open, or that still have packets to send.</summary>
    public static List<TcpSocket> Sockets { get; } = [];

    /// <summary>The first attempt to connect to each port that has never had a listener. The program may expect a real server there.</summary>
    public static SortedDictionary<int, string> UnknownPorts { get; } = [];

    public static IPAddress Attach(Machine machine)
    {
        var (subnet, host) = Math.DivRem(Machines.Count, 254);
        Machines.Add(machine);
        return machine.Address = new IPAddress([10, 0, (byte)(subnet + 1), (byte)(host + 1)]);
    }

    public static Machine? MachineAt(IPAddress address) => Machines.Find(machine => Plain(address).Equals(machine.Address));

    /// <summary>Resolves a host name or alias. If two clusters use the same node name, the newer machine wins.</summary>
    public static IPAddress[] Resolve(string name) =>
        Machines.FindLast(machine => string.Equals(machine.Name, name, StringComparison.OrdinalIgnoreCase)) is { } named
            ? [named.Address!]
            : [.. Machines.Where(machine => machine.Aliases.Contains(name, StringComparer.OrdinalIgnoreCase)).Select(machine => machine.Address!)];

    /// <summary>The IPv4 form of an address. The simulator does not tell the two protocols apart.</summary>
    public static IPAddress Plain(IPAddress address) => address.Equals(IPAddress.IPv6Any) ? IPAddress.Any
        : address.Equals(IPAddress.IPv6Loopback) ? IPAddress.Loopback
        : address.IsIPv4MappedToIPv6 ? address.MapToIPv4()
        : address;

    /// <summary>
    /// Finds the listener for a connection, which may be closed. A loopback address falls back to other machines if the caller's has no
    /// listener on the port, so single-host cluster settings work unchanged.
    /// </summary>
    public static TcpSocket? ListenerFor(Machine caller, IPEndPoint remote)
    {
        var target = MachineAt(remote.Address);
        var matches = Listeners.GetValueOrDefault(remote.Port, [])
            .FindAll(each => each.Covers(remote.Address) && (target is null || each.Owner.Machine == target));
        return matches.Find(each => !each.IsClosed && each.Owner.Machine == caller) ?? matches.Find(each => !each.IsClosed) ?? matches.LastOrDefault();
    }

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
