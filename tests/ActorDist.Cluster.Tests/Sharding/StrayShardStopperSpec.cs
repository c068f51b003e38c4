using ActorDist.Cluster.Sharding;
using ActorDist.Cluster.Tests.Commands;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Sharding;

[Slow]
[FullTier]
public sealed class StrayShardStopperSpec
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task After_a_member_is_removed_duplicate_shards_stop_and_both_nodes_reach_the_same_entity()
    {
        await using var nodes = await TwoNodes.StartAsync(Cancellation, "akka.cluster.sharding.rebalance-interval = 1h");
        ActorSystem[] both = [nodes.First, nodes.Second];
        Array.ForEach(both, system => system.KeepShardsAllocated("item", 20));
        await Eventually.HoldsAsync(() => both.Sum(system => Shards(system).Length) == 20);
        var homes = Array.ConvertAll(both, Shards);
        Assert.All(homes, Assert.NotEmpty);

        // These HostShard messages imitate a coordinator whose allocation was lost.
        var hostShard = Type.GetType("Akka.Cluster.Sharding.ShardCoordinator+HostShard, Akka.Cluster.Sharding", throwOnError: true)!;
        foreach (var (system, shard) in both.SelectMany(_ => Enumerable.Range(0, 20), (system, shard) => (system, $"{shard}")))
            await Region(system).Ask(Activator.CreateInstance(hostShard, shard), Timeout, Cancellation);
        Assert.NotEqual(await FindEntityAsync(nodes.First), await FindEntityAsync(nodes.Second));

        await JoinAndLeaveAsync(nodes.First);
        // The coordinator restarts after a backoff, so it misses the first queries.
        nodes.First.ActorSelection("/system/sharding/itemCoordinator/singleton/coordinator").Tell(PoisonPill.Instance);

        await Eventually.HoldsAsync(() => both.Sum(system => Shards(system).Length) == 20);
        Assert.Equal(homes, Array.ConvertAll(both, Shards));
        Assert.Equal(await FindEntityAsync(nodes.First), await FindEntityAsync(nodes.Second));
    }

    private static IActorRef Region(ActorSystem system) => ClusterSharding.Get(system).ShardRegion("item");

    private static string[] Shards(ActorSystem system) =>
        [.. ((ActorRefWithCell)Region(system)).Children.Select(shard => shard.Path.Name).Order(StringComparer.Ordinal)];

    private static async Task<Address> FindEntityAsync(ActorSystem system)
    {
        Assert.Equal("a", await Region(system).Ask<string>("a", Timeout, Cancellation));
        return (await Region(system).Ask<EntityLocation>(new GetEntityLocation("a", Timeout), Timeout, Cancellation)).ShardRegion;
    }

    private static async Task JoinAndLeaveAsync(ActorSystem seed)
    {
        var third = ActorSystem.Create(seed.Name, seed.Settings.Config);
        try
        {
            await AkkaCluster.Get(third).JoinAsync(AkkaCluster.Get(seed).SelfAddress, Cancellation).WaitAsync(Timeout, Cancellation);
            await AkkaCluster.Get(third).LeaveAsync(Cancellation).WaitAsync(Timeout, Cancellation);
        }
        finally
        {
            await third.Terminate();
        }
    }
}
