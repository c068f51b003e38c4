using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Tls;
using ActorDist.Faults.Hocon;
using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The settings for connections between nodes.</summary>
/// <param name="Listen">The endpoint to bind.</param>
/// <param name="Self">The address advertised to peers.</param>
/// <param name="Seeds">The seed nodes. Defaults to this node.</param>
/// <param name="Tls">The TLS setup, or null for plain TCP on loopback.</param>
internal sealed record PeerSettings(IPEndPoint Listen, Address Self, IReadOnlyList<Address> Seeds, TlsSetup? Tls)
{
    /// <summary>The actor system's name, the same on every node of a cluster.</summary>
    public const string SystemName = "actordist";

    private const string Tcp = "akka.remote.dot-netty.tcp.";

    /// <summary>Whether this node is the first seed, which bootstraps a cluster if no other seed responds.</summary>
    public bool IsFirstSeed => Search is null && Seeds[0].Equals(Self);

    /// <summary>The discovery settings, or null with a static seed list.</summary>
    public PeerSearch? Search { get; init; }

    /// <summary>The seeds of the settings. With discovery, the node does not join through them.</summary>
    internal IReadOnlyList<Address> ConfiguredSeeds { get; private init; } = [];

    /// <summary>Reads and validates the settings.</summary>
    /// <param name="config">All settings.</param>
    /// <param name="seeds">The command line's seeds. If empty, <c>akka.cluster.seed-nodes</c> is used.</param>
    /// <exception cref="SettingException">A setting is invalid.</exception>
    public static PeerSettings From(Config config, IReadOnlyList<string> seeds)
    {
        var tls = CertificateSettings.OfPeers(config);
        var (host, port) = (Host(config, "hostname"), NodeSettings.Port(config, Tcp + "port", least: 1));
        var announced = (config.GetString(Tcp + "public-hostname") ?? "").Length > 0 ? Host(config, "public-hostname") : host;
        if (announced.IsWildcard)
        {
            throw new SettingException(
                $"Peers cannot connect to {announced.Host}. Pass the node's name or address as --host, and {announced.Host} as --bind.");
        }

        var listen = host.Ip ?? Resolve(host.Host, config.Switch(Tcp + "dns-use-ipv6"), tls is not null);
        if (tls is null && !IPAddress.IsLoopback(listen))
        {
            throw new SettingException(
                $"akka.remote.dot-netty.tcp.hostname is {listen}, which is not loopback: peer connections require TLS. "
                + "Set actordist.tls.certificate and actordist.tls.certificate-key, PEM files (actordist init makes them).");
        }

        var protocol = tls is null ? "akka.tcp" : "akka.ssl.tcp";
        var publicPort = config.Whole(Tcp + "public-port") is > 0 and var other ? other : port;
        var self = new Address(protocol, SystemName, announced.CanonicalHost, publicPort);
        var given = seeds.Count > 0 ? seeds.Select(seed => (Source: "--seed", seed)) : config.GetStringList("akka.cluster.seed-nodes").Select(seed => ("akka.cluster.seed-nodes", seed));
        Address[] all = [.. given.Select(seed => Seed(seed.Item1, seed.Item2, protocol)).Distinct()];
        var search = DiscoverySetting.Read(config, listen.AddressFamily);
        return new PeerSettings(new IPEndPoint(listen, port), self, all.Length > 0 && search is null ? all : [self], tls)
        {
            Search = search,
            ConfiguredSeeds = all,
        };
    }

    /// <summary>The settings as Akka.Remote needs them: an address to bind and the name to announce.</summary>
    public Config Over(Config config) => ConfigurationFactory
        .ParseString($"{Tcp}hostname = \"{Listen.Address}\"\n{Tcp}public-hostname = \"{Self.Host}\"")
        .WithFallback(config);

    /// <summary>Returns the host:port to advertise for a listener, replacing a wildcard address with this node's host name.</summary>
    public string Reachable(string door) =>
        HostAddress.Parse(door) is { IsWildcard: true } wildcard ? $"{Self.Host}:{wildcard.Port}" : door;

    /// <summary>
    /// Returns the endpoint to advertise, as an IP address if possible, so that a crash probe needs no name lookup.
    /// </summary>
    public string Reachable(IPEndPoint door)
    {
        var reachable = Reachable(door.ToString());
        if (HostAddress.Parse(reachable) is not { Ip: null } name)
            return reachable;
        try
        {
            var address = Array.Find(Dns.GetHostAddresses(name.Host, door.AddressFamily), each => !IPAddress.IsLoopback(each));
            return address is null ? reachable : new IPEndPoint(address, door.Port).ToString();
        }
        catch (SocketException)
        {
            // The name does not resolve yet, so leave it to the peers to resolve.
            return reachable;
        }
    }

    private static HostAddress Host(Config config, string setting)
    {
        var text = config.GetString(Tcp + setting);
        return HostAddress.ParseHost(text)
            ?? throw new SettingException($"{Tcp}{setting} must be a name such as node1.example, an IP address or localhost; it is '{text}'.");
    }

    private static IPAddress Resolve(string name, bool prefersIpv6, bool isForOthers)
    {
        try
        {
            var addresses = Dns.GetHostAddresses(name);
            var address = addresses.OrderByDescending(address => address.AddressFamily == AddressFamily.InterNetworkV6 == prefersIpv6).First();
            return !isForOthers || !IPAddress.IsLoopback(address)
                ? address
                : throw new SettingException(
                    $"--host {name} is {address} on this machine (see /etc/hosts), which peers cannot reach. Add --bind 0.0.0.0.");
        }
        catch (Exception e) when (e is SocketException or InvalidOperationException)
        {
            throw new SettingException($"--host {name} cannot be resolved on this machine ({e.Message}). Add --bind 0.0.0.0.");
        }
    }

    private static Address Seed(string source, string text, string protocol)
    {
        // Accept full Akka addresses too, as printed by pbm cluster show.
        var authority = text.Trim();
        if (authority.IndexOf("://", StringComparison.Ordinal) is >= 0 and var scheme)
        {
            authority = authority[(scheme + 3)..];
        }

        if (authority.IndexOf('@', StringComparison.Ordinal) is >= 0 and var at)
        {
            authority = string.Equals(authority[..at], SystemName, StringComparison.Ordinal)
                ? authority[(at + 1)..]
                : throw new SettingException($"{source}: the actor system name must be {SystemName}; got '{text}'.");
        }

        return HostAddress.Parse(authority.TrimEnd('/')) is { } seed
            ? new Address(protocol, SystemName, seed.CanonicalHost, seed.Port)
            : throw new SettingException($"{source} takes HOST:PORT, e.g. node1.example:4053 or 127.0.0.1:4053; got '{text}'.");
    }
}
