using ActorDist.Faults.AkkaBindings;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>Akka's TCP transport, except that a connection reset counts as a lost connection and not as the peer's shutdown.</summary>
/// <remarks>
/// After a shutdown, Akka.Remote answers each undelivered <c>Watch</c> with <c>Terminated</c>. The shard coordinator would then give
/// the shards of a running node a second owner. A peer that really shuts down says so in a message, which passes unchanged.
/// </remarks>
internal sealed class PlainTransport : Transport
{
    private readonly CancellationTokenSource _closing = new();
    private readonly ConnectionAttempts _attempts;
    private readonly Transport _tcp;

    /// <summary>Called by Akka.</summary>
    public PlainTransport(ActorSystem system, Config config)
    {
        _attempts = new ConnectionAttempts(new PeerHandshakes(IdentifiedPeers.Start(system).Contains));
        _tcp = AkkaTcp.Create(system, config);
        (System, Config, SchemeIdentifier, MaximumPayloadBytes) = (system, config, _tcp.SchemeIdentifier, _tcp.MaximumPayloadBytes);
    }

    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var (address, inner) = await _tcp.Listen();
        var listener = new TaskCompletionSource<IAssociationEventListener>();
        _ = ForwardAsync();
        return (address, listener);

        async Task ForwardAsync() => inner.SetResult(new Inbound(await listener.Task, _attempts, _closing.Token));
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress) =>
        new ObservedConnection(await _attempts.ConnectAsync(remoteAddress, OpenAsync), reader => new Reader(reader));

    public override bool IsResponsibleFor(Address remote) => _tcp.IsResponsibleFor(remote);

    public override Task<bool> Shutdown()
    {
        _closing.Cancel();
        return _tcp.Shutdown();
    }

    public override Task<bool> ManagementCommand(object message) => _tcp.ManagementCommand(message);

    private Task<AssociationHandle> OpenAsync(Address peer) => HedgedConnect.OpenAsync(
        () => _tcp.Associate(peer), surplus => surplus.Disassociate("another attempt was faster", NoLogger.Instance),
        HedgedConnect.Interval, _closing.Token);

    private sealed class Inbound(IAssociationEventListener listener, ConnectionAttempts attempts, CancellationToken closing)
        : IAssociationEventListener
    {
        public void Notify(IAssociationEvent ev)
        {
            if (ev is not InboundAssociation { Association: var tcp })
            {
                listener.Notify(ev);
            }
            else if (closing.IsCancellationRequested)
            {
                // Akka closes its connections before its port, and forgets one that arrives in between. If the process lives on, the peer
                // waits 15 s for a handshake, and cannot reach the next actor system meanwhile.
                tcp.Disassociate("the transport is shutting down", NoLogger.Instance);
            }
            else
            {
                listener.Notify(new InboundAssociation(Wrap(tcp)));
            }
        }

        private ObservedConnection Wrap(AssociationHandle tcp)
        {
            var guard = attempts.BeginAccept();
            return new ObservedConnection(guard(tcp), reader => new Reader(reader));
        }
    }

    private sealed class Reader(IHandleEventListener listener) : IHandleEventListener
    {
        public void Notify(IHandleEvent ev) => listener.Notify(ev is Disassociated ? new Disassociated(DisassociateInfo.Unknown) : ev);
    }
}
