using System.Collections.Immutable;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Watching;
using ActorDist.Cluster.Tests.Commands;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

/// <summary>Plays the coordinator for Akka's real strategy, with rebalance rounds at the worst moments.</summary>
[Slow]
public sealed class RecordedAllocationSpec
{
    private const int Shards = 50;
    private const string Limits =
        "akka.cluster.sharding.least-shard-allocation-strategy { rebalance-absolute-limit = 20, rebalance-relative-limit = 1.0 }";

    private RecordedAllocation _strategy = null!;
    private ImmutableDictionary<IActorRef, IImmutableList<string>> _regions = ImmutableDictionary<IActorRef, IImmutableList<string>>.Empty;

    [Fact]
    public async Task A_join_moves_only_the_new_nodes_share_even_if_a_rebalance_starts_while_shards_are_unallocated()
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken, Limits);
        await StartAsync(nodes.First, regions: 1);
        for (var count = 2; count <= 12; count++)
        {
            AddRegion(nodes.First);
            var moves = 0;
            for (var round = 0; round < Shards; round++)
            {
                string[] homeless = [.. await HandOffAsync(), .. await HandOffAsync()];
                moves += homeless.Length;
                await AllocateAsync(homeless, leaving: null);
            }

            var sizes = _regions.Values.Select(shards => shards.Count).ToList();
            Assert.Equal((Shards / count, Shards / count), (moves, sizes.Min()));
            Assert.InRange(sizes.Max() - sizes.Min(), 0, 1);
        }
    }

    [Fact]
    public async Task No_shard_moves_towards_a_region_that_has_just_handed_off_its_own()
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken, Limits);
        await StartAsync(nodes.First, regions: 6);
        Assert.Empty(await HandOffAsync());
        var (leaving, shards) = _regions.First();
        _regions = _regions.SetItem(leaving, []);

        await AllocateAsync(shards, leaving);

        Assert.Empty(await HandOffAsync());
        Assert.Empty(await HandOffAsync());
        Assert.Empty(await HandOffAsync());

        // It was not shutting down after all.
        Assert.NotEmpty(await HandOffAsync());
    }

    private Task StartAsync(ActorSystem system, int regions)
    {
        _strategy = new RecordedAllocation("item", new NodeEventLog("n1", 1, EventSettings.Usual, TimeProvider.System));
        _strategy.Start(system);
        for (var i = 0; i < regions; i++)
            AddRegion(system);
        return AllocateAsync(Enumerable.Range(0, Shards).Select(shard => $"{shard}"), leaving: null);
    }

    private void AddRegion(ActorSystem system) => _regions = _regions.Add(system.ActorOf(Props.Empty), []);

    private async Task<IImmutableSet<string>> HandOffAsync()
    {
        var chosen = await _strategy.Rebalance(_regions, []);
        foreach (var (region, shards) in _regions)
            _regions = _regions.SetItem(region, shards.RemoveAll(chosen.Contains));
        return chosen;
    }

    private async Task AllocateAsync(IEnumerable<string> shards, IActorRef? leaving)
    {
        foreach (var shard in shards)
        {
            var region = await _strategy.AllocateShard(ActorRefs.Nobody, shard, leaving is null ? _regions : _regions.Remove(leaving));
            _regions = _regions.SetItem(region, _regions[region].Add(shard));
        }
    }
}
