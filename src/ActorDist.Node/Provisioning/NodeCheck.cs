using System.Diagnostics;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Tls;
using ActorDist.Node.Configuration;
using Akka.Actor;

namespace ActorDist.Node.Provisioning;

/// <summary>Looks at what a node will need, before it is started: its address, its certificate, its ports, its disk, the clock, its peers.</summary>
/// <param name="settings">The node's settings, which are valid.</param>
internal sealed class NodeCheck(NodeSettings settings)
{
    private const long LeastRoom = 1024L * 1024 * 1024;
    private static readonly TimeSpan SlowSync = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PeerPatience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SoonExpired = TimeSpan.FromDays(14);

    /// <summary>Everything, in the order in which a person mends it.</summary>
    public async Task<IReadOnlyList<Finding>> RunAsync(CancellationToken cancellation) =>
    [
        await AddressAsync(cancellation),
        .. Certificates(),
        Ports(),
        Disk(),
        SystemClock.Look(),
        .. settings.Peers.Search is { } search ? [await SearchAsync(search.List, cancellation)] : Array.Empty<Finding>(),
        .. await Task.WhenAll(settings.Peers.Seeds.Where(seed => !seed.Equals(settings.Peers.Self)).Select(seed => SeedAsync(seed, cancellation))),
    ];

    /// <summary>What a firewall must let through.</summary>
    public string ToOpen()
    {
        var hello = settings.Config.GetInt("actordist.takeover.hello-port");
        var clients = new[] { settings.Http, settings.Http2, settings.Pbm.EndPoint }.Where(door => !IPAddress.IsLoopback(door.Address)).Select(door => door.Port);
        var text = IPAddress.IsLoopback(settings.Remote.Address)
            ? "nothing: the node listens on loopback only"
            : $"TCP {settings.Remote.Port} and {(hello > 0 ? $"{hello}" : "any port (set actordist.takeover.hello-port to have one)")} to the other nodes";
        return string.Join(", ", clients) is { Length: > 0 } doors ? $"{text}; {doors} to clients and to the other nodes" : text;
    }

    private async Task<Finding> AddressAsync(CancellationToken cancellation)
    {
        var host = settings.Peers.Self.Host!;
        try
        {
            var addresses = HostText.Address(host) is { } address ? [address] : await Dns.GetHostAddressesAsync(host, cancellation);
            var own = NetworkInterface.GetAllNetworkInterfaces().SelectMany(device => device.GetIPProperties().UnicastAddresses).Select(known => known.Address).ToHashSet();
            return addresses.FirstOrDefault(own.Contains) is { } mine
                ? IPAddress.IsLoopback(mine) && !IPAddress.IsLoopback(settings.Remote.Address)
                    ? Finding.Doubt("address", $"{host} is {mine} on this machine (see /etc/hosts); make sure that the others know it by another address")
                    : Finding.Good("address", $"{host} is this machine ({mine})")
                : Finding.Doubt("address", $"{host} is {string.Join(", ", addresses.AsEnumerable())}, which is no address of this machine; right only behind NAT or in a container");
        }
        catch (SocketException e)
        {
            return Finding.Doubt("address", $"{host} cannot be resolved on this machine ({e.Message}); the other machines must be able to");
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
        var refusal = PeerCertificates.Refusal(tls.Certificate.Authority, certificate, sent: null);
        yield return left <= TimeSpan.Zero ? Finding.Wrong("certificate", $"it has expired on {certificate.NotAfter:yyyy-MM-dd}; make a new one (actordist init --renew)")
            : refusal is not null && tls.Certificate.Authority.Count > 0 ? Finding.Wrong("certificate", $"the other nodes will not take it: {refusal}")
            : !certificate.MatchesHostname(host) ? Finding.Doubt("certificate", $"it is not for {host}: browsers and pbm will refuse the node")
            : left < SoonExpired ? Finding.Doubt("certificate", $"it expires on {certificate.NotAfter:yyyy-MM-dd}")
            : Finding.Good("certificate", $"for {host}, valid until {certificate.NotAfter:yyyy-MM-dd}");
        if (tls.TakesAnybody)
        {
            yield return Finding.Doubt("authority", "anybody is let in as a member: akka.remote.dot-netty.tcp.ssl.suppress-validation is on");
        }
        else if (tls.Certificate.Authority.Count == 0)
        {
            yield return Finding.Doubt("authority", "whoever has a certificate that this system trusts is let in as a member; set actordist.tls.authority to the cluster's own");
        }
    }

    private Finding Ports()
    {
        try
        {
            settings.CheckPorts();
            return Finding.Good("ports", $"{settings.Remote.Port}, {settings.Http.Port}, {settings.Http2.Port} and {settings.Pbm.Port} are free");
        }
        catch (SettingException e)
        {
            return Finding.Wrong("ports", e.Message);
        }
    }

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
            // A write-through write reports a failed sync. FileStream.Flush(true) does not.
            const FileOptions Synced = FileOptions.DeleteOnClose | FileOptions.WriteThrough;
            using (var file = File.OpenHandle(probe, FileMode.CreateNew, FileAccess.Write, options: Synced))
            {
                RandomAccess.Write(file, new byte[4096], fileOffset: 0);
            }

            var (room, sync) = (new DriveInfo(parent.FullName).AvailableFreeSpace, clock.Elapsed);
            var text = $"{settings.Data}{(isNew ? " (will be made)" : "")}: {room / LeastRoom} GiB free, a synced write takes {sync.TotalMilliseconds:0.#} ms";
            return room < LeastRoom ? Finding.Doubt("disk", text + "; less than 1 GiB does not last long")
                : sync > SlowSync ? Finding.Doubt("disk", text + "; every acknowledged write waits for one")
                : Finding.Good("disk", text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Finding.Wrong("disk", $"{settings.Data} cannot be written: {e.Message}");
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
            return Finding.Good(about, $"is there; nobody listens at port {seed.Port} yet");
        }
        catch (SocketException e)
        {
            return Finding.Doubt(about, $"cannot be reached: {e.Message}");
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return Finding.Doubt(about, $"does not answer at port {seed.Port}: is the machine up, and does its firewall let this one in?");
        }
    }
}
