using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership.Acceleration;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.Remote;
using Akka.TestKit;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>Akka's periodic tasks never become due in these tests, so any progress comes from triggering them early.</summary>
[Slow]
public sealed class HurrySpec : IAsyncLifetime
{
    private const string Rare = """
        akka.cluster { gossip-interval = 1h, leader-actions-interval = 1h, unreachable-nodes-reaper-interval = 1h }
        """;

    private const string StandingTime = """akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit" """;
    private const string Coordinator = "/system/sharding/echoCoordinator/singleton/coordinator";
    private readonly List<ActorSystem> _systems = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var system in _systems)
            await system.Terminate().WaitAsync(Eventually.Patience);
    }

    [Fact]
    public async Task A_downed_member_is_removed_everywhere_without_waiting_for_periodic_gossip()
    {
        var members = await FormAsync(4);
        var (decider, crashed) = (members[0], members[^1]);
        await crashed.System.Terminate();

        decider.System.EventStream.Publish(new QuarantinedEvent(crashed.SelfAddress, crashed.SelfUniqueAddress.Uid));
        decider.Down(crashed.SelfAddress);
        var hurry = decider.System.ActorOf(RemovalAccelerator.Props(crashed.SelfUniqueAddress));

        await Eventually.HoldsAsync(() => members[..^1].All(member => member.State.Members.Count == 3), "all have removed it");
        Assert.True(await hurry.WatchAsync(Cancel).WaitAsync(Eventually.Patience, Cancel));
    }

    [Fact]
    public async Task A_restarted_shard_coordinator_can_skip_its_startup_delay()
    {
        var system = Start(StandingTime);
        var cluster = AkkaCluster.Get(system);
        await cluster.JoinAsync(cluster.SelfAddress, Cancel);
        var region = await ClusterSharding.Get(system).StartAsync(
            "echo", Props.Create<Echo>(), ClusterShardingSettings.Create(system), HashCodeMessageExtractor.Create(1000, message => message as string));
        await AnswersAsync(region, "first", AkkaTicks.RegisterRetry);

        var old = await system.ActorSelection(Coordinator).ResolveOne(Eventually.Patience, Cancel);
        Assert.True(await old.GracefulStop(Eventually.Patience));
        await Eventually.HoldsAsync(
            async () =>
            {
                // Stop advancing time once the coordinator exists, so that its startup delay cannot run out by itself.
                var found = await system.ActorSelection(Coordinator).Ask<ActorIdentity>(new Identify(null), Eventually.Patience, Cancel);
                if (found.Subject is null)
                    ((TestScheduler)system.Scheduler).Advance(TimeSpan.FromMilliseconds(100));
                return found.Subject is not null;
            },
            "the coordinator is started again");

        await AnswersAsync(region, "in another shard", AkkaTicks.RegionRetry, () => system.ActorSelection(Coordinator).Tell(AkkaTicks.CoordinatorReady));
    }

    /// <summary>Akka's rebalance worker sends the order, and gives up when its receive timeout expires.</summary>
    [Fact]
    public async Task A_rebalance_ends_at_once_if_its_hand_off_order_cannot_be_delivered()
    {
        var system = Start(StandingTime);
        var accelerator = system.ActorOf(ShardAccelerator.Props());
        await accelerator.Ask<ActorIdentity>(new Identify("subscribed"), Cancel);
        var deadRegion = system.ActorOf(Props.Create<Echo>());
        system.Stop(deadRegion);
        await deadRegion.WatchAsync(Cancel);

        var reply = deadRegion.Ask<object>(ShardHomes.HandOffOrders("7").Single(AkkaTicks.HandOff.IsInstanceOfType), Cancel);

        Assert.IsType<ReceiveTimeout>(await reply.WaitAsync(TimeSpan.FromSeconds(20), Cancel));
    }

    private static async Task AnswersAsync(IActorRef region, string entity, object tick, Action? beside = null)
    {
        var answer = region.Ask<string>(entity, Cancel);
        await Eventually.HoldsAsync(
            () =>
            {
                beside?.Invoke();
                region.Tell(tick);
                return answer.IsCompleted;
            },
            $"'{entity}' answers");
        Assert.Equal(entity, await answer);
    }

    /// <summary>Forms a cluster whose members are Up and have the same gossip. The leader is first in the result.</summary>
    private async Task<AkkaCluster[]> FormAsync(int count)
    {
        AkkaCluster[] members = [.. Enumerable.Range(0, count).Select(_ => AkkaCluster.Get(Start(Rare))).OrderBy(each => each.SelfAddress, Member.AddressOrdering)];
        await members[0].JoinAsync(members[0].SelfAddress, Cancel);
        foreach (var member in members[1..])
            member.Join(members[0].SelfAddress);
        var core = members[0].System.ActorSelection("/system/cluster/core/daemon");
        await Eventually.HoldsAsync(
            () =>
            {
                if (members.All(each => each.State.SeenBy.Count == count && each.State.Members.Count(member => member.Status == MemberStatus.Up) == count))
                    return true;
                foreach (var member in members)
                    core.Tell(AkkaTicks.GossipTo(member.SelfAddress));
                core.Tell(AkkaTicks.LeaderActions);
                return false;
            },
            "all are Up");
        return members;
    }

    private ActorSystem Start(string settings)
    {
        var system = ActorSystem.Create("hurry", ConfigurationFactory.ParseString(
            $$"""
            akka.actor.provider = cluster
            akka.loglevel = ERROR
            akka.log-dead-letters = off
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster.downing-provider-class = ""
            akka.cluster.sharding { state-store-mode = ddata, coordinator-failure-backoff = 100ms, distributed-data.durable.keys = [] }
            {{settings}}
            """).WithFallback(ClusterSharding.DefaultConfig()));
        _systems.Add(system);
        return system;
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }
}
