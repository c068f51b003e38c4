namespace ActorDist.Cluster.Faults;

/// <summary>
/// The injected faults on this node's links. Code that opens its own connection to a peer must check here first, so that a partition blocks
/// all traffic.
/// </summary>
public interface ILinkFaults
{
    /// <summary>Whether traffic passes in both directions between this node and a peer.</summary>
    /// <param name="peer">The node's name.</param>
    bool IsConnectable(string peer);

    /// <summary>Waits until the link to a peer is open, which mimics a connection attempt whose SYN is dropped.</summary>
    /// <param name="peer">The node's name.</param>
    /// <param name="cancellation">Ends the wait.</param>
    Task WhenConnectableAsync(string peer, CancellationToken cancellation);
}
