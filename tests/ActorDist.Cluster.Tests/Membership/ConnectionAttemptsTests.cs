using ActorDist.Cluster.Remoting;
using ActorDist.Faults.Transport.Schema;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ConnectionAttemptsTests
{
    private static readonly Address Peer = new("akka.tcp", "test", "127.0.0.1", 1), Other = Peer.WithPort(2);

    private readonly ConnectionAttempts _attempts = new(new PeerHandshakes(isIdentified: _ => false));
    private readonly TaskCompletionSource<AssociationHandle> _first = new();
    private readonly List<Address> _connected = [];

    [Fact]
    public async Task An_overlapping_attempt_fails_with_the_first_and_a_later_one_connects()
    {
        Task[] overlapping = [_attempts.ConnectAsync(Peer, _ => _first.Task), _attempts.ConnectAsync(Peer, ConnectAsync)];

        _first.SetException(new InvalidAssociationException("timed out"));

        foreach (var attempt in overlapping)
            await Assert.ThrowsAsync<InvalidAssociationException>(() => attempt);
        Assert.Empty(_connected);
        await _attempts.ConnectAsync(Peer, ConnectAsync);
        Assert.Equal([Peer], _connected);
    }

    [Fact]
    public async Task An_overlapping_attempt_connects_after_the_first_and_other_peers_do_not_wait()
    {
        Task[] overlapping = [_attempts.ConnectAsync(Peer, _ => _first.Task), _attempts.ConnectAsync(Peer, ConnectAsync)];
        await _attempts.ConnectAsync(Other, ConnectAsync);

        _first.SetResult(new Connection());

        await Task.WhenAll(overlapping);
        Assert.Equal([Other, Peer], _connected);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task Akka_sees_a_lost_connection_instead_of_a_rejected_handshake(ulong replyingUid, bool isAdmitted)
    {
        var (inbound, outbound) = (new Connection(), new Connection());
        await ReceiveHandshakeAsync(_attempts.BeginAccept()(inbound), inbound, uid: 1);
        var guarded = await _attempts.ConnectAsync(Peer, _ => Task.FromResult<AssociationHandle>(outbound));

        var events = await ReceiveHandshakeAsync(guarded, outbound, replyingUid);

        Assert.IsType(isAdmitted ? typeof(InboundPayload) : typeof(Disassociated), Assert.Single(events));
        Assert.Equal(!isAdmitted, outbound.IsClosed);
    }

    [Fact]
    public async Task The_connection_to_a_process_is_closed_once_its_successor_calls()
    {
        var outbound = new Connection();
        var guarded = await _attempts.ConnectAsync(Peer, _ => Task.FromResult<AssociationHandle>(outbound));
        var events = await ReceiveHandshakeAsync(guarded, outbound, uid: 1);
        var inbound = new Connection();

        await ReceiveHandshakeAsync(_attempts.BeginAccept()(inbound), inbound, uid: 2);

        await Eventually.HoldsAsync(() => events.Count == 2);
        Assert.IsType<Disassociated>(events[1]);
        Assert.True(outbound.IsClosed);
        Assert.False(inbound.IsClosed);
    }

    private static async Task<List<IHandleEvent>> ReceiveHandshakeAsync(AssociationHandle guarded, Connection connection, ulong uid)
    {
        var akka = new Reader();
        guarded.ReadHandlerSource.SetResult(akka);
        var origin = new Origin { Protocol = Peer.Protocol, System = Peer.System, Host = Peer.Host, Port = (uint)Peer.Port!.Value };
        var frame = new AkkaProtocolFrame { Control = new Control { Handshake = new Handshake { Origin = origin, Uid = uid } } };
        (await connection.ReadHandlerSource.Task).Notify(new InboundPayload(frame.ToByteString()));
        return akka.Events;
    }

    private Task<AssociationHandle> ConnectAsync(Address address)
    {
        _connected.Add(address);
        return Task.FromResult<AssociationHandle>(new Connection());
    }

    private sealed class Reader : IHandleEventListener
    {
        public List<IHandleEvent> Events { get; } = [];

        public void Notify(IHandleEvent ev) => Events.Add(ev);
    }

    private sealed class Connection() : AssociationHandle(Other, Peer)
    {
        public bool IsClosed { get; private set; }

        public override bool Write(ByteString payload) => !IsClosed;

        [Obsolete("Use the overload that takes a reason.")]
        public override void Disassociate() => IsClosed = true;
    }
}
