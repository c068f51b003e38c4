using System.Net.Sockets;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>The settings for discovering peers without a seed list.</summary>
/// <param name="List">The source of their addresses.</param>
/// <param name="HelloPort">The port on which every node reports its Akka address.</param>
/// <param name="Family">The IP address family to use, matching this node's listener.</param>
/// <param name="Enough">The number of nodes required to bootstrap a cluster.</param>
internal sealed record PeerSearch(IPeerList List, int HelloPort, AddressFamily Family, int Enough)
{
    /// <summary>How long the set of discovered nodes must be stable before one of them bootstraps a cluster.</summary>
    public TimeSpan Settled { get; init; } = TimeSpan.FromSeconds(3);
}
