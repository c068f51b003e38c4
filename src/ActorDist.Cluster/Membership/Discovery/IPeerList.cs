using System.Net;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>A discovery source for the addresses of a cluster's machines.</summary>
internal interface IPeerList
{
    /// <summary>The addresses that are listed now, this machine's among them.</summary>
    /// <exception cref="PeerListException">The list cannot be read.</exception>
    Task<IReadOnlyList<IPAddress>> ReadAsync(CancellationToken cancellation);
}

/// <summary>A discovery source could not be read. The message is suitable for operators.</summary>
internal sealed class PeerListException(string message) : Exception(message);
