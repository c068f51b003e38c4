using ActorDist.Cluster.Remoting;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class PeerHandshakesTests
{
    private const ulong Dead = 1;
    private const ulong Running = 2;

    private static readonly Address Peer = new("akka.tcp", "test", "127.0.0.1", 1);

    private readonly PeerHandshakes _handshakes = new(isIdentified: _ => false);

    [Fact]
    public void A_call_from_a_dead_process_just_before_an_attempt_fails_that_attempt_once()
    {
        Assert.True(Call(Dead));
        Assert.True(Call(Running));

        Assert.False(Connect(Running));
        Assert.True(Connect(Running));
    }

    [Fact]
    public void An_attempt_fails_if_a_known_peer_calls_and_restarts_meanwhile()
    {
        Connect(Dead);
        var admits = _handshakes.BeginOutbound(Peer);
        Call(Dead);

        Assert.False(admits(Peer, Running));
    }

    [Fact]
    public void An_overlapping_attempt_fails_with_the_first()
    {
        var (first, second) = (_handshakes.BeginOutbound(Peer), _handshakes.BeginOutbound(Peer));
        Call(Dead);

        Assert.False(first(Peer, Running));
        Assert.False(second(Peer, Running));
    }

    [Theory]
    [InlineData(Dead, false)]
    [InlineData(Running, true)]
    public void A_connection_that_arrived_before_a_reply_is_admitted_only_from_the_process_that_replied(ulong uid, bool isAdmitted)
    {
        var admits = _handshakes.BeginInbound();
        Connect(Running);

        Assert.Equal(isAdmitted, admits(Peer, uid));
    }

    [Fact]
    public void An_ordinary_restart_fails_no_connection()
    {
        bool[] decisions = [Connect(Dead), Call(Dead), Call(Running), Connect(Running)];

        Assert.DoesNotContain(false, decisions);
    }

    [Fact]
    public void A_call_from_another_peer_fails_no_attempt()
    {
        _handshakes.BeginInbound()(Peer.WithPort(2), Dead);

        Assert.True(Connect(Running));
    }

    [Fact]
    public void The_attempt_of_a_writer_that_knows_the_UID_does_not_fail()
    {
        var handshakes = new PeerHandshakes(isIdentified: _ => true);
        handshakes.BeginInbound()(Peer, Dead);

        Assert.True(handshakes.BeginOutbound(Peer)(Peer, Running));
    }

    private bool Call(ulong uid) => _handshakes.BeginInbound()(Peer, uid);

    private bool Connect(ulong replyingUid) => _handshakes.BeginOutbound(Peer.WithProtocol("tcp"))(Peer, replyingUid);
}
