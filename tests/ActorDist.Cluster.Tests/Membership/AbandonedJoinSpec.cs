using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.Cluster;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class AbandonedJoinSpec : IAsyncDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await Task.WhenAll(_systems.Select(system => system.Terminate()));

    [Fact]
    public async Task A_node_that_has_joined_meanwhile_stays_a_member()
    {
        var seed = Start();
        seed.Join(seed.SelfAddress);
        await Eventually.HoldsAsync(() => seed.SelfMember.Status is MemberStatus.Up);

        AkkaJoin.Abandon(seed);

        await AssertOnlyANewNodeJoinsAsync(seed);
    }

    [Fact]
    public async Task A_node_stops_looking_for_a_seed()
    {
        var seed = Start();
        var node = Start();
        node.JoinSeedNodes([seed.SelfAddress]);

        AkkaJoin.Abandon(node);

        await FlushAsync(node, seed);
        await AssertOnlyANewNodeJoinsAsync(seed);
    }

    [Fact]
    public async Task A_node_stops_repeating_an_unanswered_request()
    {
        var seed = Start();
        var node = Start();
        node.Join(seed.SelfAddress);

        AkkaJoin.Abandon(node);

        await FlushAsync(node, seed);
        await AssertOnlyANewNodeJoinsAsync(seed);
    }

    [Fact]
    public async Task A_node_joins_on_a_later_attempt()
    {
        var seed = Start();
        var node = Start();
        node.JoinSeedNodes([seed.SelfAddress]);
        AkkaJoin.Abandon(node);

        seed.Join(seed.SelfAddress);
        node.JoinSeedNodes([seed.SelfAddress]);

        await Eventually.HoldsAsync(() => node.SelfMember.Status is MemberStatus.Up);
    }

    [Theory]
    [InlineData(false, "not among the discovered nodes")]
    [InlineData(true, ListedOnce.Error)]
    public async Task A_node_stops_its_attempt_if_discovery_no_longer_lists_the_seed(bool fails, string reason)
    {
        var seed = Start();
        var node = Start();
        var key = new MemberKey(seed.SelfAddress.ToString(), seed.SelfUniqueAddress.Uid);
        using var hello = new HelloListener(new IPEndPoint(IPAddress.Loopback, 0), key, seed.System.Log);
        var list = new ListedOnce(fails);

        var search = new PeerSearch(list, hello.EndPoint.Port, AddressFamily.InterNetwork, 1);
        EmptyLifecycle.Start(node.System, new LifecycleOptions([]), search);

        await Eventually.HoldsAsync(() => list.Reads > 2);
        Assert.Contains(reason, LifecycleBoard.Get(node.System).Status.Reason, StringComparison.Ordinal);
        await FlushAsync(node, seed);
        await AssertOnlyANewNodeJoinsAsync(seed);
    }

    /// <summary>Waits until both daemons have handled what the node has sent so far.</summary>
    private static async Task FlushAsync(AkkaCluster node, AkkaCluster seed)
    {
        foreach (var cluster in new[] { node, seed })
        {
            using var inbox = Inbox.Create(cluster.System);
            cluster.SendCurrentClusterState(inbox.Receiver);
            await inbox.ReceiveAsync(Deadline);
        }

        await node.System.ActorSelection($"{seed.SelfAddress}{AkkaPaths.ClusterDaemon}").ResolveOne(Deadline, Cancel);
    }

    /// <summary>A new node needs several leader actions to be Up. A join that is still running is repeated many times meanwhile.</summary>
    private async Task AssertOnlyANewNodeJoinsAsync(AkkaCluster seed)
    {
        seed.Join(seed.SelfAddress);
        var later = Start();
        later.JoinSeedNodes([seed.SelfAddress]);
        await Eventually.HoldsAsync(() => later.SelfMember.Status is MemberStatus.Up);

        Assert.Equal([seed.SelfAddress, later.SelfAddress], seed.State.Members.Select(member => member.Address).ToHashSet());
    }

    private AkkaCluster Start()
    {
        var system = ActorSystem.Create("abandoned", """
            akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = cluster }
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster {
              downing-provider-class = "", run-coordinated-shutdown-when-down = off
              seed-node-timeout = 100ms, retry-unsuccessful-join-after = 100ms
              gossip-interval = 100ms, leader-actions-interval = 500ms, periodic-tasks-initial-delay = 100ms
            }
            """);
        _systems.Add(system);
        return AkkaCluster.Get(system);
    }

    private sealed class ListedOnce(bool fails) : IPeerList
    {
        public const string Error = "the name server is down";

        private int _reads;

        public int Reads => Volatile.Read(ref _reads);

        public Task<IReadOnlyList<IPAddress>> ReadAsync(CancellationToken cancellation)
        {
            if (Interlocked.Increment(ref _reads) == 1)
                return Task.FromResult<IReadOnlyList<IPAddress>>([IPAddress.Loopback]);

            return fails ? throw new PeerListException(Error) : Task.FromResult<IReadOnlyList<IPAddress>>([]);
        }
    }
}
