using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Event;
using Akka.Remote;

namespace ActorDist.Cluster.Remoting;

/// <summary>The peers whose UID Akka's outbound endpoint knows.</summary>
/// <remarks>
/// An endpoint survives a lost connection, and stops when an attempt to connect fails. This subscriber has no mailbox, so it is up to
/// date before Akka's next attempt.
/// </remarks>
[SuppressMessage("Design", "MA0097", Justification = "The ordering is inherited from Akka's actor references.")]
internal sealed class IdentifiedPeers(ExtendedActorSystem system) : MinimalActorRef
{
    private readonly ConcurrentDictionary<(string? Host, int? Port), ICell> _endpoints = new();

    public override ActorPath Path { get; } = system.Provider.TempPath();

    public override IActorRefProvider Provider => system.Provider;

    public static IdentifiedPeers Start(ActorSystem system)
    {
        if (RemoteEndpoints.CheckAkka() is { } error)
            Logging.GetLogger(system, typeof(IdentifiedPeers)).Warning("{0}", error);

        var peers = new IdentifiedPeers((ExtendedActorSystem)system);
        system.EventStream.Subscribe(peers, typeof(AssociatedEvent));
        return peers;
    }

    /// <summary>Ignores the protocol, because a transport sees addresses without Akka's prefix.</summary>
    public bool Contains(Address peer) => _endpoints.GetValueOrDefault((peer.Host, peer.Port)) is { IsTerminated: false };

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is AssociatedEvent { IsInbound: false, RemoteAddress: var peer } && RemoteEndpoints.Of(sender) is { } endpoint)
        {
            foreach (var stopped in _endpoints.Where(each => each.Value.IsTerminated))
                _endpoints.TryRemove(stopped);
            _endpoints[(peer.Host, peer.Port)] = endpoint;
        }
    }
}
