using ActorDist.Cluster.Remoting;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ConnectionAttemptsTests
{
    private static readonly Address Peer = new("akka.tcp", "test", "127.0.0.1", 1), Other = Peer.WithPort(2);

    private readonly ConnectionAttempts _attempts = new(isIdentified: Other.Equals);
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

        _first.SetResult(null!);

        await Task.WhenAll(overlapping);
        Assert.Equal([Other, Peer], _connected);
    }

    [Theory]
    [InlineData("connect message close", true)]
    [InlineData("connect message", false)]
    [InlineData("connect close", false)]
    [InlineData("message connect message close", false)]
    [InlineData("message close connect", false)]
    [InlineData("reconnect message close", false)]
    public async Task A_connection_attempt_fails_only_if_its_peer_connected_and_disconnected_meanwhile(string steps, bool fails)
    {
        var (inbound, outbound) = (_attempts.Watch(new ActorHandleEventListener(ActorRefs.Nobody)), new Connection());
        var attempt = Task.CompletedTask;
        foreach (var step in steps.Split(' '))
        {
            if (step is "connect" or "reconnect")
                attempt = _attempts.ConnectAsync(step is "connect" ? Peer : Other, _ => _first.Task);
            else
                inbound.Notify(step is "message" ? new InboundPayload(ByteString.Empty) : new Disassociated(DisassociateInfo.Unknown));
        }

        _first.SetResult(outbound);

        Assert.Equal(fails ? typeof(InvalidAssociationException) : null, (await Record.ExceptionAsync(() => attempt))?.GetType());
        Assert.Equal(fails, outbound.IsClosed);
        await _attempts.ConnectAsync(Peer, ConnectAsync);
    }

    private Task<AssociationHandle> ConnectAsync(Address address)
    {
        _connected.Add(address);
        return Task.FromResult<AssociationHandle>(null!);
    }

    private sealed class Connection() : AssociationHandle(Other, Peer)
    {
        public bool IsClosed { get; private set; }

        public override bool Write(ByteString payload) => !IsClosed;

        [Obsolete("Use the overload that takes a reason.")]
        public override void Disassociate() => IsClosed = true;
    }
}
