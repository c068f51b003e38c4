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

        async Task ForwardAsync() => inner.SetResult(new Inbound(await listener.Task, _attempts));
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

    private sealed class Inbound(IAssociationEventListener listener, ConnectionAttempts attempts) : IAssociationEventListener
    {
        public void Notify(IAssociationEvent ev) =>
            listener.Notify(ev is InboundAssociation { Association: var tcp } ? new InboundAssociation(Wrap(tcp)) : ev);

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
