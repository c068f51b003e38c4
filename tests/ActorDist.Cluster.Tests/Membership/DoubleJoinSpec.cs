using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Sharding;
using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>A node that learns of a member with its own address and another UID.</summary>
public sealed class DoubleJoinSpec : IAsyncLifetime
{
    private Akka.Cluster.Cluster _cluster = null!;
    private Member _previous = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        var first = await StartAsync(port: 0);
        _previous = first.SelfMember;
        await first.System.Terminate();
        _cluster = await StartAsync(_previous.Address.Port!.Value);
    }

    public async ValueTask DisposeAsync() => await _cluster.System.Terminate();

    [Fact]
    public async Task A_node_does_not_announce_itself_to_its_previous_incarnation()
    {
        List<object> received = [];
        var recipient = _cluster.System.ActorOf(actor => actor.ReceiveAny((message, _) => received.Add(message)), NodeDirectory.Keeper.Name);
        var keeper = _cluster.System.ActorOf(NodeDirectory.Keeper.Props(new NodeDirectory()));

        await DeliverAsync(keeper, new NodeDescription("n1", $"{_cluster.SelfAddress}", "", "", "", "disk", 1));
        await DeliverAsync(keeper, new ClusterEvent.MemberUp(_previous));
        await DeliverAsync(recipient, "last");

        Assert.Equal(["last"], received);
    }

    [Fact]
    public async Task A_node_keeps_its_own_description_when_its_previous_incarnation_is_removed()
    {
        var directory = new NodeDirectory();
        var keeper = _cluster.System.ActorOf(NodeDirectory.Keeper.Props(directory));

        await DeliverAsync(keeper, new NodeDescription("n1", $"{_cluster.SelfAddress}", "", "", "", "disk", 1));
        await DeliverAsync(keeper, RemovalOf(_previous));

        Assert.Equal("n1", Assert.Single(directory.Nodes).Name);
    }

    [Theory]
    [InlineData(nameof(MemberGossipMailbox))]
    [InlineData(nameof(PacedGossipMailbox))]
    [InlineData(nameof(CorrectingMailbox))]
    public async Task A_replicator_survives_the_removal_of_the_previous_incarnation_and_stops_at_its_own(string dispatcher)
    {
        var replicator = StartReplicator(dispatcher);

        replicator.Tell(RemovalOf(_previous));
        await replicator.Ask<GetKeysIdsResult>(Dsl.GetKeyIds, Eventually.Patience, Cancel);

        replicator.Tell(RemovalOf(_cluster.SelfMember));
        Assert.True(await replicator.WatchAsync(Cancel).WaitAsync(Eventually.Patience, Cancel));
    }

    /// <summary>Only the removal would clear the mark "unreachable", and no replicator prunes while a node has that mark.</summary>
    [Fact]
    public void A_replicator_is_not_told_that_the_previous_incarnation_is_unreachable()
    {
        var unreachable = new ClusterEvent.UnreachableMember(_previous);
        var peer = new UniqueAddress(_cluster.SelfAddress.WithPort(1), 1);

        Assert.True(PreviousProcess.IsSubjectOf(unreachable, _cluster.SelfUniqueAddress));
        Assert.False(PreviousProcess.IsSubjectOf(unreachable, peer));
    }

    /// <summary>If this fails, Akka is fixed, and the mailboxes can deliver the event.</summary>
    [Fact]
    public async Task A_replicator_with_the_default_mailbox_stops_at_the_removal_of_the_previous_incarnation()
    {
        var replicator = StartReplicator(Akka.Dispatch.Dispatchers.DefaultDispatcherId);

        replicator.Tell(RemovalOf(_previous));

        Assert.True(await replicator.WatchAsync(Cancel).WaitAsync(Eventually.Patience, Cancel));
    }

    private static ClusterEvent.MemberRemoved RemovalOf(Member member) =>
        new(member.Copy(MemberStatus.Down).Copy(MemberStatus.Removed), MemberStatus.Down);

    private IActorRef StartReplicator(string dispatcher)
    {
        var defaults = DistributedData.DefaultConfig().GetConfig("akka.cluster.distributed-data");
        var replicator = typeof(DistributedData).Assembly.GetType("Akka.DistributedData.Replicator", throwOnError: true);
        return _cluster.System.ActorOf(Props.Create(replicator, ReplicatorSettings.Create(defaults)).WithDispatcher(dispatcher));
    }

    private static async Task DeliverAsync(IActorRef actor, object message)
    {
        actor.Tell(message);
        await actor.Ask<ActorIdentity>(new Identify("processed"), Eventually.Patience, Cancel);
    }

    private static async Task<Akka.Cluster.Cluster> StartAsync(int port)
    {
        var cluster = Akka.Cluster.Cluster.Get(ActorSystem.Create("twice", $$"""
            akka { loglevel = OFF, actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = {{port}} }
            {{nameof(MemberGossipMailbox)}}.mailbox-type = "{{typeof(MemberGossipMailbox).AssemblyQualifiedName}}"
            {{nameof(PacedGossipMailbox)}}.mailbox-type = "{{typeof(PacedGossipMailbox).AssemblyQualifiedName}}"
            {{nameof(CorrectingMailbox)}}.mailbox-type = "{{typeof(CorrectingMailbox).AssemblyQualifiedName}}"
            """));
        cluster.Join(cluster.SelfAddress);
        await Eventually.HoldsAsync(() => cluster.SelfMember.Status is MemberStatus.Up);
        return cluster;
    }
}
