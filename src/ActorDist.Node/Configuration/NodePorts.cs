using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Membership;
using ActorDist.Faults.Hocon;

namespace ActorDist.Node.Configuration;

/// <summary>Every port that a node listens on.</summary>
internal sealed class NodePorts(NodeSettings settings)
{
    private const string HelloSetting = "actordist.takeover.hello-port";
    private const string StreamSetting = "actordist.registers.stream-port";

    /// <summary>The ports for other nodes. Port 0 is chosen at start-up.</summary>
    public IEnumerable<(string Setting, IPEndPoint EndPoint)> ForPeers
    {
        get
        {
            yield return ("--port", settings.Peers.Listen);
            if (settings.Config.Switch("actordist.takeover.evidence"))
                yield return OnPeerAddress(HelloSetting);
            if (settings.Config.GetString("actordist.registers.channel") is not "akka")
                yield return OnPeerAddress(StreamSetting);
        }
    }

    public IEnumerable<(string Setting, IPEndPoint EndPoint)> ForClients =>
        [("--http", settings.Http), ("--http2", settings.Http2), ("--pbm", settings.Pbm.EndPoint)];

    /// <param name="running">The endpoints of this node if it is running. Its own ports may then be in use.</param>
    /// <exception cref="SettingException">A port is configured twice or cannot be opened.</exception>
    public void Check(Endpoints? running) => Check([.. ForPeers, .. ForClients], running);

    /// <summary>Checks the ports that a return opens again. It keeps those for clients.</summary>
    /// <exception cref="SettingException">A port cannot be opened.</exception>
    public void CheckForReturn() => Check([.. ForPeers], running: null);

    private void Check(List<(string Setting, IPEndPoint EndPoint)> all, Endpoints? running)
    {
        foreach (var (index, (setting, endPoint)) in all.Index())
        {
            if (all.Take(index).FirstOrDefault(other => Overlap(other.EndPoint, endPoint)).Setting is { } first)
                throw new SettingException($"{first} and {setting} both use port {endPoint.Port}. Give each its own port.");
            try
            {
                using var probe = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                if (endPoint.Address.Equals(IPAddress.IPv6Any))
                    probe.DualMode = true;

                // Skip this option on Windows, where it would let the probe bind a port that is in use.
                if (!OperatingSystem.IsWindows())
                    probe.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, optionValue: true);
                probe.Bind(endPoint);
                probe.Listen();
            }
            catch (SocketException e)
            {
                if (e.SocketErrorCode != SocketError.AddressAlreadyInUse || running is null || !Holds(running, setting, endPoint.Port))
                    throw new SettingException($"Cannot listen at {endPoint} ({setting}): {e.Message}. {Advice(e.SocketErrorCode)}");
            }
        }
    }

    /// <summary>
    /// Whether the running node itself uses a port. The endpoints file lists neither the probe port nor the stream port, so those are
    /// presumed to be the node's.
    /// </summary>
    private bool Holds(Endpoints running, string setting, int port) => setting switch
    {
        HelloSetting or StreamSetting => true,
        "--port" => Akka.Actor.Address.Parse(running.Address).Port == settings.Peers.Self.Port,
        _ => new[] { running.Http, running.Http2, running.Pbm }.Any(own => HostAddress.Parse(own)?.Port == port),
    };

    private static bool Overlap(IPEndPoint one, IPEndPoint other) =>
        one.Port != 0 && one.Port == other.Port && (Covers(one.Address, other.Address) || Covers(other.Address, one.Address));

    private static bool Covers(IPAddress one, IPAddress other) =>
        one.Equals(other) || one.Equals(IPAddress.IPv6Any) || (one.Equals(IPAddress.Any) && other.AddressFamily == one.AddressFamily);

    private static string Advice(SocketError error) => error switch
    {
        SocketError.AddressAlreadyInUse => "Is another node running there?",
        SocketError.AccessDenied => "Ports below 1024 require CAP_NET_BIND_SERVICE.",
        _ => "Use an address of this machine.",
    };

    private (string, IPEndPoint) OnPeerAddress(string setting) =>
        (setting, new IPEndPoint(settings.Peers.Listen.Address, NodeSettings.Port(settings.Config, setting, least: 0)));
}
