using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Tls;
using Akka.Actor;
using Akka.Event;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Replicas.Streams;

/// <summary>Adds the streams between replicas to a node.</summary>
internal static class StreamHosting
{
    /// <summary>Each consumer of <see cref="IReplicaStreams"/> gets its own connections. Without this, frames use Akka.Remote.</summary>
    public static IServiceCollection AddReplicaStreams(this IServiceCollection services) =>
        services.AddSingleton(CreateStatus).AddTransient(CreateStreams);

    /// <summary>The TLS settings between nodes, or null without TLS.</summary>
    public static TlsSetup? PeerTls(this ActorSystem system) =>
        system.Settings.Setup.Get<TlsSetup>() is { HasValue: true } setup ? setup.Value : null;

    private static ReplicaStreamStatus CreateStatus(IServiceProvider services)
    {
        var (system, directory) = (services.GetRequiredService<ActorSystem>(), services.GetRequiredService<NodeDirectory>());
        var members = new ReachableNodes(Akka.Cluster.Cluster.Get(system), directory);
        return new ReplicaStreamStatus(
            node => directory.Nodes.Contains(node) && members.IsReachable(Address.Parse(node.Address)),
            TimeProvider.System,
            Logging.GetLogger(system, typeof(ReplicaStreams)));
    }

    private static IReplicaStreams CreateStreams(IServiceProvider services)
    {
        var (system, directory) = (services.GetRequiredService<ActorSystem>(), services.GetRequiredService<NodeDirectory>());
        var streams = new ReplicaStreams(directory, system.PeerTls(), services.GetRequiredService<ReplicaStreamStatus>());
        return services.GetService<NodeFaults>() is { } faults ? new FaultyStreams(streams, faults, new StreamFlows(faults, directory)) : streams;
    }
}
