using ActorDist.Management.Membership;
using Akka.Cluster.Hosting;
using Akka.Hosting;

namespace ActorDist.Cluster.Membership.Discovery;

/// <summary>Lets a node join a cluster whose members it has to look up.</summary>
internal static class DiscoveryRegistration
{
    /// <summary>Runs peer discovery until this node is a member.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="search">The discovery settings.</param>
    /// <param name="joins">Whether to join the discovered peers. Pass false for a node with existing data, which rejoins its own cluster
    /// and only needs the addresses.</param>
    /// <param name="roles">The roles of this node.</param>
    public static AkkaConfigurationBuilder AddDiscovery(
        this AkkaConfigurationBuilder builder, PeerSearch search, bool joins, params string[] roles) => builder
        .WithClustering(new ClusterOptions { Roles = roles })
        // Joining is retried long before this timeout, so the first seed never bootstraps a cluster just because the others are silent.
        .AddHocon("akka.cluster { seed-nodes = [], seed-node-timeout = 10m }", HoconAddMode.Prepend)
        .WithActors((system, _) => JoinAdvice.OfDiscovery.UseFor(system))
        .WithActors((system, _) => system.ActorOf(GatheringActor.Props(search, joins), GatheringActor.Name));
}
