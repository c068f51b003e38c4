using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Events.Tracing;
using ActorDist.Cluster.Events.Watching;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tracing;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Monitoring;

/// <summary>Adds the event stream to a node.</summary>
internal static class EventRegistration
{
    /// <summary>Registers the local event log and the buffer of cluster-wide events.</summary>
    public static IServiceCollection AddEvents(this IServiceCollection services, NodeIdentity identity, EventSettings settings) => services
        .AddSingleton(settings)
        .AddSingleton(new NodeEventLog(identity.Name, identity.Start, settings, TimeProvider.System))
        .AddSingleton<GatheredEvents>();

    /// <summary>Starts the actors that record what the cluster does, and those that exchange events with other nodes.</summary>
    /// <param name="builder">The actor system's builder.</param>
    public static AkkaConfigurationBuilder AddEvents(this AkkaConfigurationBuilder builder) => builder
        .WithCustomSerializer("events", [typeof(EventProtocol.IEventMessage)], system => new EventsSerializer(system))
        .WithActors((system, _, services) =>
        {
            var log = services.GetService<NodeEventLog>()!;
            var traces = SystemTraces.Get(system).Recorder = log.Traces;
            if (services.GetService<NodeDirectory>() is { } directory)
                traces.NameOfDisk = disk => ReplicaNodes.ByDisk(directory.Nodes).GetValueOrDefault(disk)?.Name ?? disk.ToString();
            if (services.GetService<IReplicas>() is { } replicas)
                traces.Replicas = () => replicas.View.Configuration.Members.Select(member => member.Name);
            system.ActorOf(Props.Create(() => new TraceSource(traces)), TraceSource.Name);
            system.ActorOf(EventSource.Props(log), EventSource.Name);
            system.ActorOf(EventGatherer.Props(log, services.GetService<GatheredEvents>()!, TimeProvider.System), EventGatherer.Name);
            system.ActorOf(MemberWatch.Props(log), "event-members");
            system.ActorOf(PhiWatch.Props(log), "event-phi");
            system.ActorOf(ReplicaSetWatch.Props(log, services.GetService<IReplicas>()!), "event-replicas");
        });
}
