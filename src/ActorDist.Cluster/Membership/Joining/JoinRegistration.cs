using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Lets a node join a cluster.</summary>
internal static class JoinRegistration
{
    /// <summary>Joins through seed nodes, retrying until it succeeds.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="self">This node's advertised address.</param>
    /// <param name="seeds">The seed nodes. If this node is first, it bootstraps a cluster when no other answers.</param>
    /// <param name="pause">The delay before the second attempt.</param>
    /// <param name="roles">The roles of this node.</param>
    public static AkkaConfigurationBuilder AddJoining(
        this AkkaConfigurationBuilder builder, Address self, IReadOnlyList<Address> seeds, TimeSpan pause, params string[] roles)
    {
        builder.WithClustering(new ClusterOptions { Roles = roles, SeedNodes = [.. seeds.Select(seed => seed.ToString())] });
        // Leave the timeout unchanged on the first seed, which waits that long before it forms a new cluster.
        if (!seeds[0].Equals(self))
        {
            builder.AddHocon(
                ConfigurationFactory.ParseString($"akka.cluster.seed-node-timeout = {2 * JoinActor.LongestPause.TotalSeconds:0}s"),
                HoconAddMode.Prepend);
        }

        return builder.WithActors((system, _) =>
            system.ActorOf(JoinActor.Props(seeds, pause, asks: !seeds[0].Equals(self)), JoinActor.Name));
    }

    /// <summary>
    /// Restarts the node if the others remove it before its join completes, never learn of its join, or admit it twice. It also restarts
    /// if it has quarantined a running peer before its join.
    /// </summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="onFatal">Called with a <see cref="StartAgainException"/> to request the restart.</param>
    public static AkkaConfigurationBuilder AddStartAfterQuarantine(this AkkaConfigurationBuilder builder, Action<Exception> onFatal) =>
        builder.WithActors((system, _) => system.ActorOf(FailedJoinActor.Props(onFatal), FailedJoinActor.Name));

    /// <summary>
    /// Configures a node with existing data. Its stored replica set decides which cluster to join, so it never bootstraps a new one.
    /// </summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="peers">Candidate peer addresses.</param>
    /// <param name="roles">The roles of this node.</param>
    public static AkkaConfigurationBuilder AddReturning(
        this AkkaConfigurationBuilder builder, IReadOnlyList<Address> peers, params string[] roles) => builder
        .WithClustering(new ClusterOptions { Roles = roles })
        .AddHocon(ConfigurationFactory.ParseString("akka.cluster.seed-nodes = []"), HoconAddMode.Prepend)
        .WithActors((system, _) => JoinAdvice.OfReplica(peers).UseFor(system))
        .WithActors((system, _) => system.ActorOf(JoinActor.Props(peers, JoinActor.LongestPause, asks: false), JoinActor.Name));
}
