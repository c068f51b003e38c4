using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Remote;

namespace ActorDist.Cluster.Remoting;

/// <summary>The peers whose UID Akka's writer knows. The writer keeps it across lost connections, until an attempt fails.</summary>
/// <remarks>It has no mailbox, so it is up to date before Akka's next attempt to connect.</remarks>
internal sealed class IdentifiedPeers(ExtendedActorSystem system) : MinimalActorRef
{
    private readonly ConcurrentDictionary<(string? Host, int? Port), bool> _peers = new();

    public override ActorPath Path { get; } = system.Provider.TempPath();

    public override IActorRefProvider Provider => system.Provider;

    public static IdentifiedPeers Start(ActorSystem system)
    {
        var peers = new IdentifiedPeers((ExtendedActorSystem)system);
        system.EventStream.Subscribe(peers, typeof(RemotingLifecycleEvent));
        return peers;
    }

    /// <summary>Ignores the protocol, because a transport sees addresses without Akka's prefix.</summary>
    public bool Contains(Address peer) => _peers.ContainsKey((peer.Host, peer.Port));

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is AssociatedEvent { IsInbound: false, RemoteAddress: var peer })
            _peers[(peer.Host, peer.Port)] = true;
        else if (message is AssociationErrorEvent { IsInbound: false, RemoteAddress: var failed })
            _peers.TryRemove((failed.Host, failed.Port), out _);
        else if (message is QuarantinedEvent { Address: var quarantined })
            _peers.TryRemove((quarantined.Host, quarantined.Port), out _);
    }
}
