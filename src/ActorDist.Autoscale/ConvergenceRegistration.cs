using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Cloud.OpenStack;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Monitoring;
using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Watching;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Sharding;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale;

/// <summary>Registers the convergence services and actors. They require the register subsystem.</summary>
internal static class ConvergenceRegistration
{
    /// <summary>The entity type's name in Cluster.Sharding.</summary>
    public const string TypeName = "converger";

    /// <summary>Registers the cloud client and the convergence services. Convergence is disabled if no cloud is configured.</summary>
    public static IServiceCollection AddConvergence(this IServiceCollection services, CloudSettings cloud, ConvergenceSettings settings)
    {
        services.AddSingleton(settings);
        services.AddSingleton<CloudTraffic>();
        services.AddSingleton<CloudCalls>();
        services.AddSingleton(provider => new UnmarkedGroups(settings.HealInterval, provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton(cloud);
        services.AddSingleton<CloudConsole>();
        services.AddSingleton<ScalingGroups>();
        services.AddSingleton<ConvergenceExplainer>();
        services.AddSingleton<ILedgerSettlement, LedgerSettlement>();
        services.AddSingleton<IGroupRecords, RegisterGroupRecords>();
        if (!cloud.IsConfigured)
        {
            return services.AddSingleton<IConvergence, NoConvergence>();
        }

        if (cloud.OpenStack is not null)
        {
            services.AddSingleton<ICloud>(provider =>
                new OpenStackCloud(cloud, provider.GetRequiredService<CloudTraffic>(), provider.GetRequiredService<TimeProvider>())
                {
                    ClusterId = ClusterIdOf(provider),
                });
        }
        else
        {
            services.AddSingleton(provider =>
                new HttpCloud(cloud, provider.GetRequiredService<CloudTraffic>()) { ClusterId = ClusterIdOf(provider) });
            services.AddSingleton<ICloud>(provider => provider.GetRequiredService<HttpCloud>());
        }

        return services.AddSingleton<FollowUps>().AddSingleton<IConvergence>(provider =>
            new ConvergenceClient(
                provider.GetRequiredService<IRequiredActor<ConvergerActor>>().ActorRef,
                provider.GetRequiredService<FollowUps>(),
                provider.GetRequiredService<TimeProvider>()));
    }

    /// <summary>
    /// Starts the shard region of group owners, the sweep and periodic reconciliation. Does nothing if no cloud is configured.
    /// </summary>
    public static AkkaConfigurationBuilder AddConvergence(
        this AkkaConfigurationBuilder builder, CloudSettings cloud, ConvergenceSettings settings, NodeEventLog events)
    {
        if (!cloud.IsConfigured)
        {
            return builder;
        }

        return builder
            .WithCustomSerializer("convergence", [typeof(IConvergenceMessage)], system => new ConvergenceSerializer(system))
            .WithActors((system, registry, services) =>
            {
                var time = services.GetService<TimeProvider>()!;
                var monitored = new MonitoredCloud(
                    services.GetService<ICloud>()!,
                    services.GetService<CloudCalls>() ?? new(time),
                    services.GetService<UnmarkedGroups>() ?? new(settings.HealInterval, time));
                var parts = new ConvergenceParts(services.GetService<IGroupRecords>()!, monitored, settings, time)
                {
                    FollowUps = services.GetService<FollowUps>() ?? new FollowUps(),
                };
                var region = RegionStart.WithRetry(system, () => ClusterSharding.Get(system).Start(
                    TypeName,
                    group => ConvergerActor.Props(group, parts),
                    ClusterShardingSettings.Create(system),
                    new ConvergenceExtractor(settings.Shards),
                    new RecordedAllocation(TypeName, events),
                    Drain.Instance));
                registry.Register<ConvergerActor>(region);
                system.KeepShardsAllocated(TypeName, settings.Shards);
                system.ActorOf(ConvergenceSweep.Props(parts, region), "convergence-sweep");
                system.ActorOf(ReconciliationWalk.Props(parts, region), "heal-walk");
            });
    }

    private static Func<string?> ClusterIdOf(IServiceProvider provider) => () => provider.GetRequiredService<ReplicaEngine>().Cluster;
}
