using System.Net;
using System.Net.Sockets;
using ActorDist.Core.Lifecycle;
using Akka.Actor;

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

    /// <summary>Asks each listed machine for its node's address. It ignores nodes with another protocol or actor system name.</summary>
    /// <exception cref="PeerListException">The list cannot be read.</exception>
    public async Task<LifecycleInput.Discovered> RunAsync(Address self)
    {
        var listed = await List.ReadAsync(CancellationToken.None);
        // Use one address family, so that a dual-stack machine counts once. Fall back to IPv4, because a node that listens on :: may have
        // IPv4-only peers.
        var family = listed.Any(address => address.AddressFamily == Family) ? Family : AddressFamily.InterNetwork;
        var places = listed.Where(address => address.AddressFamily == family).Distinct()
            .Select(address => new IPEndPoint(address, HelloPort));
        var hellos = await Task.WhenAll(places.Select(place => PeerHello.AskAsync(place, CancellationToken.None)));
        var found = hellos.OfType<Address>().Where(node => (node.Protocol, node.System) == (self.Protocol, self.System));
        return new([.. found.Select(node => new NodeAddress(node.ToString()))], hellos.Count(hello => hello is null));
    }
}
