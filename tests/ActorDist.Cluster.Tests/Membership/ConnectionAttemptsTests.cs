using ActorDist.Cluster.Remoting;
using Akka.Actor;
using Akka.Remote.Transport;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class ConnectionAttemptsTests
{
    private static readonly Address Peer = new("akka.tcp", "test", "127.0.0.1", 1), Other = Peer.WithPort(2);

    private readonly ConnectionAttempts _attempts = new();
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

    private Task<AssociationHandle> ConnectAsync(Address address)
    {
        _connected.Add(address);
        return Task.FromResult<AssociationHandle>(null!);
    }
}
