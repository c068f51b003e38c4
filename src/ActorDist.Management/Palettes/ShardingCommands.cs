using ActorDist.Cluster.Commands;
using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Commands;
using ActorDist.Management.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Palettes;

/// <summary>Serves <see cref="ShardingPalette"/>.</summary>
internal sealed class ShardingCommands : CommandHandlerActor
{
    private readonly ClusterSharding _sharding = ClusterSharding.Get(Context.System);
    private readonly LocalRegions _regions = LocalRegions.Of(Context.System);

    public ShardingCommands()
        : base(ShardingPalette.Definition)
    {
        var cluster = AkkaCluster.Get(Context.System);
        Process("list-regions", _ => ListRegions());
        Process("regions", _ => ListRegions());
        Process("region-stats", (_, arguments) =>
        {
            var region = arguments.Required("region");
            var unreachable = cluster.State.Unreachable.Select(m => m.UniqueAddress).ToHashSet();
            var shards = _regions.ShardIds.GetValueOrDefault(region);
            Context.ActorOf(RegionReport.Props(Sender, region, result => ShardingRows.RegionStats(result, region, unreachable, shards)));
        });
        Process("list-shards", (_, arguments) =>
        {
            var region = arguments.Required("region");
            Context.ActorOf(RegionReport.Props(Sender, region, result => ShardingRows.Shards(result, region)));
        });
        Process("find-entity", (_, arguments) =>
        {
            var region = arguments.Required("region");
            Context.ActorOf(EntitySearch.Props(Sender, Local(region), region, arguments.Required("entity")));
        });
    }

    private void ListRegions()
    {
        var names = _regions.TypeNames;
        Reply(names.Count == 0 ? "this node knows no region" : string.Join('\n', names), new { Regions = names });
    }

    private IActorRef Local(string region)
    {
        if (!_regions.TypeNames.Contains(region, StringComparer.Ordinal))
            throw new CommandRefusedException($"this node knows no region '{region}'; it knows: {RegionReport.Known(Context.System)}");
        return _sharding.ShardRegion(region);
    }
}
