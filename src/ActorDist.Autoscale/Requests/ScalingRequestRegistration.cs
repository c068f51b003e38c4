using ActorDist.Autoscale.Requests.Bypass;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Watching;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Cluster.Sharding;
using ActorDist.Cluster.Storage;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>Registers scaling requests with the actor system.</summary>
internal static class ScalingRequestRegistration
{
    /// <summary>The entity type's name in Cluster.Sharding.</summary>
    public const string TypeName = "request";

    /// <summary>Starts the shard region of scaling requests.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="owner">This node's name.</param>
    /// <param name="settings">Limits and timeouts.</param>
    /// <param name="events">This node's events.</param>
    public static AkkaConfigurationBuilder AddScalingRequests(
        this AkkaConfigurationBuilder builder, string owner, ScalingRequestSettings settings, NodeEventLog events) => builder
        .WithCustomSerializer(
            "scaling-requests",
            [typeof(IScalingRequestMessage)],
            system => new ScalingRequestSerializer(system))
        .WithActors((system, registry, services) =>
        {
            var store = services.GetService<IEffectStore>()!;
            RequestTrace.AddDescribers(events.Traces);
            var entities = new RequestEntities(owner, store, settings, events) { Storage = services.GetService<INodeStorage>() };
            // WithShardRegion cannot be used, because its options accept no allocation strategy.
            var region = RegionStart.WithRetry(system, () => ClusterSharding.Get(system).Start(
                TypeName,
                entities.PropsOf,
                ClusterShardingSettings.Create(system),
                new ScalingRequestExtractor(settings.Shards),
                new RecordedAllocation(TypeName, events),
                PoisonPill.Instance));
            // With local writes, only the owner's memory knows of a recent request.
            if (settings is { BypassesSilentOwner: true, WriteToMajority: true })
            {
                var slowOwners = new SlowOwners(SlowNodes.Get(system), settings.Shards);
                new OwnerBypass(system, new SilentShards(region, settings.Shards), slowOwners, entities).Register();
            }

            registry.Register<ScalingRequestActor>(region);
            system.KeepShardsAllocated(TypeName, settings.Shards);
        });
}
