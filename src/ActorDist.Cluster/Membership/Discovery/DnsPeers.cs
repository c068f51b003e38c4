using System.Net;
using System.Net.Sockets;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>Discovers peers from a DNS name that resolves to all machines, such as a Kubernetes headless service.</summary>
internal sealed class DnsPeers(string name) : IPeerList
{
    /// <inheritdoc/>
    public async Task<IReadOnlyList<IPAddress>> ReadAsync(CancellationToken cancellation)
    {
        try
        {
            return await Dns.GetHostAddressesAsync(name, cancellation);
        }
        catch (SocketException e)
        {
            throw new PeerListException($"{name} cannot be resolved ({e.Message})");
        }
    }

    /// <inheritdoc/>
    public override string ToString() => $"dns:{name}";
}
