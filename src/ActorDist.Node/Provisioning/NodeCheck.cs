using System.Diagnostics;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using Akka.Actor;

namespace ActorDist.Node.Provisioning;

/// <summary>Checks a node's address, certificate, ports, disk, clock and peers. The settings must already be validated.</summary>
internal sealed class NodeCheck(NodeSettings settings)
{
    private const long LeastRoom = 1024L * 1024 * 1024;
    private static readonly TimeSpan SlowSync = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PeerPatience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SoonExpired = TimeSpan.FromDays(14);

    private readonly NodePorts _ports = new(settings);

    /// <summary>Runs all checks. The findings are in the order in which to fix them.</summary>
    public async Task<IReadOnlyList<Finding>> RunAsync(CancellationToken cancellation) =>
    [
        await AddressAsync(cancellation),
        .. Certificates(),
        .. Access(),
        DirectoryAndPorts(),
        .. RandomPorts(),
        Disk(),
        SystemClock.Look(),
        .. settings.Peers.Search is { } search ? [await SearchAsync(search.List, cancellation)] : Array.Empty<Finding>(),
        .. await Task.WhenAll(settings.Peers.Seeds.Where(seed => !seed.Equals(settings.Peers.Self)).Select(seed => SeedAsync(seed, cancellation))),
    ];

    /// <summary>Describes the ports to open in a firewall.</summary>
    public string ToOpen()
    {
        var (peers, clients) = (Exposed(_ports.ForPeers), Exposed(_ports.ForClients));
        var text = peers.Length > 0 ? $"TCP {peers} to the other nodes" : "nothing for peers: they connect over loopback";
        return clients.Length > 0 ? $"{text}; {clients} to clients and to the other nodes" : text;
    }

    private static string Exposed(IEnumerable<(string Setting, IPEndPoint EndPoint)> listeners)
    {
        var ports = listeners.Select(each => each.EndPoint).Where(each => each.Port > 0 && !IPAddress.IsLoopback(each.Address))
            .Select(each => each.Port).ToArray();
        return ports.Length > 1 ? $"{string.Join(", ", ports[..^1])} and {ports[^1]}" : string.Concat(ports);
    }

    private async Task<Finding> AddressAsync(CancellationToken cancellation)
    {
        var (host, listen) = (settings.Peers.Self.Host!, settings.Remote.Address);
        var addresses = (await HostAddress.ParseHost(host)!.ResolveAsync(cancellation)).Select(each => each.Address).ToList();
        if (addresses.Count == 0)
            return Finding.Doubt("address", $"{host} does not resolve on this machine. It must resolve on the other nodes");
        var resolved = $"{host} is {string.Join(", ", addresses)}";
        if (!listen.Equals(IPAddress.IPv6Any) && !addresses.Exists(address => address.AddressFamily == listen.AddressFamily))
            return Finding.Doubt("address", $"{resolved}, but the node listens on {listen}. Listen on \"::\" for both IPv4 and IPv6");
        var own = NetworkInterface.GetAllNetworkInterfaces().SelectMany(device => device.GetIPProperties().UnicastAddresses);
        if (own.Select(known => known.Address).FirstOrDefault(addresses.Contains) is not { } mine)
            return Finding.Doubt("address", $"{resolved}, which is not this machine. That is correct only behind NAT or in a container");
        return IPAddress.IsLoopback(mine) && !IPAddress.IsLoopback(listen)
            ? Finding.Doubt("address", $"{host} is {mine} here (see /etc/hosts). The other nodes must resolve it to a routable address")
            : Finding.Good("address", $"{host} is this machine ({mine})");
    }

    private IEnumerable<Finding> Access()
    {
        if (!settings.AuthenticatesReads && (!IPAddress.IsLoopback(settings.Http.Address) || settings.PublicUrl is not null))
            yield return Finding.Doubt("access", "stored data can be read without a token: actordist.http.authenticate-reads is off");
        foreach (var (index, token) in settings.HttpTokens.InFile.Index())
        {
            if (token.Any(letter => letter is <= ' ' or > '~' or '"' or '\''))
            {
                yield return Finding.Doubt(
                    "tokens",
                    $"token {index + 1} contains a space, a quote or a non-ASCII character. "
                    + "The whole line is the token, and only lines that start with # are comments");
            }
        }
    }

    private IEnumerable<Finding> Certificates()
    {
        if (settings.Peers.Tls is not { } tls)
        {
            yield return Finding.Good("certificate", "none is needed on loopback");
            yield break;
        }

        var certificate = tls.Certificate.Certificate;
        var left = certificate.NotAfter.ToUniversalTime() - DateTime.UtcNow;
        var host = settings.Peers.Self.Host!.Trim('[', ']');
        using var sent = new X509Chain();
        sent.ChainPolicy.ExtraStore.AddRange(tls.Certificate.Context.IntermediateCertificates.ToArray());
        var refusal = PeerCertificates.Refusal(tls.Certificate.Authority, certificate, sent);
        yield return left <= TimeSpan.Zero ? Finding.Wrong("certificate", $"it expired on {certificate.NotAfter:yyyy-MM-dd}. Run actordist init --renew")
            : refusal is not null && tls.Certificate.Authority.Count > 0 ? Finding.Wrong("certificate", $"peers will reject this node: {refusal}")
            : !certificate.MatchesHostname(host) ? Finding.Doubt("certificate", $"it is not for {host}: browsers and pbm will refuse the node")
            : left < SoonExpired ? Finding.Doubt("certificate", $"it expires on {certificate.NotAfter:yyyy-MM-dd}")
            : Finding.Good("certificate", $"for {host}, valid until {certificate.NotAfter:yyyy-MM-dd}");
        if (tls.TakesAnybody)
        {
            yield return Finding.Doubt("authority", "any process can join: akka.remote.dot-netty.tcp.ssl.suppress-validation is on");
        }
        else if (!tls.AsksClients)
        {
            yield return Finding.Doubt("authority", "any process can join: require-mutual-authentication is off");
        }
    }

    private Finding DirectoryAndPorts()
    {
        try
        {
            var isRunning = DataDirectory.Inspect(settings.Data, settings.Name).IsInUse;
            if (!NodeStorageOptions.FromConfig(settings.Config.GetConfig("actordist.storage")).AcceptLoss)
                new RefusalFile(settings.Data).ThrowIfPresent();
            _ports.Check(isRunning ? new EndpointsFile(settings.Data).Read() : null);
            return Finding.Good("ports", isRunning ? $"{settings.Name} is running. Changed settings apply at its restart" : "all are free");
        }
        catch (Exception e) when (NodeStartup.IsRefusal(e))
        {
            return Finding.Wrong(e is DataDirectoryException ? "disk" : "ports", e.Message);
        }
    }

    private IEnumerable<Finding> RandomPorts() => _ports.ForPeers
        .Where(each => each.EndPoint.Port == 0 && !IPAddress.IsLoopback(each.EndPoint.Address))
        .Select(each => Finding.Doubt(
            "ports", $"{each.Setting} is 0, a random port. Behind a firewall, set and open it, or peers use a slower fallback"));

    private Finding Disk()
    {
        var folder = new DirectoryInfo(settings.Data);
        var (parent, isNew) = (folder, !folder.Exists);
        while (!parent.Exists && parent.Parent is not null)
        {
            parent = parent.Parent;
        }

        var probe = Path.Combine(parent.FullName, $".actordist-check-{Environment.ProcessId}");
        try
        {
            var clock = Stopwatch.StartNew();
            // Use write-through, because it reports a failed sync and FileStream.Flush(true) does not.
            const FileOptions Synced = FileOptions.DeleteOnClose | FileOptions.WriteThrough;
            using (var file = File.OpenHandle(probe, FileMode.CreateNew, FileAccess.Write, options: Synced))
            {
                RandomAccess.Write(file, new byte[4096], fileOffset: 0);
            }

            var (room, sync) = (new DriveInfo(parent.FullName).AvailableFreeSpace, clock.Elapsed);
            var text = $"{settings.Data}{(isNew ? " (will be created)" : "")}: {room / LeastRoom} GiB free, a synced write takes {sync.TotalMilliseconds:0.#} ms";
            return room < LeastRoom ? Finding.Doubt("disk", text + ". Free at least 1 GiB")
                : sync > SlowSync ? Finding.Doubt("disk", text + ". This slow disk delays every write")
                : Finding.Good("disk", text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Finding.Wrong("disk", $"{settings.Data} cannot be written: {e.Message} Check actordist.node.data and its owner");
        }
    }

    private static async Task<Finding> SearchAsync(IPeerList list, CancellationToken cancellation)
    {
        try
        {
            var addresses = await list.ReadAsync(cancellation);
            return addresses.Count > 0
                ? Finding.Good("discovery", $"{list} has {string.Join(", ", addresses.Select(address => address.ToString()).Order(StringComparer.Ordinal))}")
                : Finding.Doubt("discovery", $"{list} has no address yet");
        }
        catch (PeerListException e)
        {
            return Finding.Doubt("discovery", $"{list}: {e.Message}");
        }
    }

    private async Task<Finding> SeedAsync(Address seed, CancellationToken cancellation)
    {
        var about = $"seed {seed.Host}";
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(PeerPatience);
        try
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(seed.Host!.Trim('[', ']'), seed.Port!.Value, patience.Token);
            return Finding.Good(about, $"port {seed.Port} answers");
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionRefused)
        {
            return Finding.Good(about, $"reachable, but port {seed.Port} is not open yet");
        }
        catch (SocketException e)
        {
            return Finding.Doubt(about, $"cannot be reached: {e.Message}");
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return Finding.Doubt(about, $"does not answer at port {seed.Port}. Check the machine and its firewall");
        }
    }
}
