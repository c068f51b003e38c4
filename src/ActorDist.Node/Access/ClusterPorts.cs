using System.Net.Sockets;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Access;

/// <summary>Tests whether any seed or discovered peer accepts connections on the port through which a node joins it.</summary>
internal static class ClusterPorts
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    public static async Task<bool> IsAnyOpenAsync(NodeSettings settings, CancellationToken cancellation)
    {
        var seeds = settings.Peers.ConfiguredSeeds.Where(seed => !seed.Equals(settings.Peers.Self));
        var probes = seeds.Select(seed => IsOpenAsync(seed.Host!.Trim('[', ']'), seed.Port!.Value, cancellation)).ToList();
        if (settings.Peers.Search is { } search)
            probes.Add(IsAnyDiscoveredOpenAsync(search, cancellation));
        return (await Task.WhenAll(probes)).Contains(true);
    }

    private static async Task<bool> IsAnyDiscoveredOpenAsync(PeerSearch search, CancellationToken cancellation)
    {
        try
        {
            var addresses = await search.List.ReadAsync(cancellation);
            var probes = addresses.Select(address => IsOpenAsync(address.ToString(), search.HelloPort, cancellation));
            return (await Task.WhenAll(probes)).Contains(true);
        }
        catch (PeerListException)
        {
            // The token check reads the same list, and reports its error.
            return false;
        }
    }

    private static async Task<bool> IsOpenAsync(string host, int port, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(ConnectTimeout);
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(host, port, timeout.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            return false;
        }
    }
}
