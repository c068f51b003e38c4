using ActorDist.Management.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorDist.Management.Overview;

/// <summary>Asks one region for its shards, and sends them to its parent if the region answers in time.</summary>
internal sealed class ShardCount : ReceiveActor
{
    private readonly IActorRef _region;

    public ShardCount(string type, IActorRef region)
    {
        _region = region;
        Receive<ShardRegionStats>(stats =>
        {
            // Include the shards that timed out, because the region still hosts them.
            Context.Parent.Tell(new Counted(
                type,
                [
                    .. stats.Stats.Select(shard => new ShardReport(type, shard.Key, shard.Value)),
                    .. stats.Failed.Except(stats.Stats.Keys, StringComparer.Ordinal).Select(shard => new ShardReport(type, shard, 0)),
                ]));
            Context.Stop(Self);
        });
        Receive<ReceiveTimeout>(_ => Context.Stop(Self));
    }

    public static Props Props(string type, IActorRef region) =>
        Akka.Actor.Props.Create(() => new ShardCount(type, region)).WithDeploy(Deploy.Local);

    // If the region replied to Self, Akka.Remote's cache of recipients would keep this actor in memory after it stops.
    protected override void PreStart() => _ = _region.Ask<ShardRegionStats>(GetShardRegionStats.Instance, RegionSurvey.Patience)
        .PipeTo(Self, failure: _ => ReceiveTimeout.Instance);

    /// <summary>The shards of a type that live in that region.</summary>
    internal sealed record Counted(string Type, IReadOnlyList<ShardReport> Shards) : INoSerializationVerificationNeeded;
}
