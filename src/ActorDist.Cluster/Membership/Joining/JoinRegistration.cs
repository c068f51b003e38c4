using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Lets a node join a cluster.</summary>
public static class JoinRegistration
{
    /// <summary>Joins through seeds, and goes on trying.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="self">What peers know this node by.</param>
    /// <param name="seeds">The members to join through. Where the first is this node, it founds a cluster if no other answers.</param>
    /// <param name="pause">The pause before the second attempt.</param>
    /// <param name="roles">The roles of this node.</param>
    public static AkkaConfigurationBuilder AddJoining(
        this AkkaConfigurationBuilder builder, Address self, IReadOnlyList<Address> seeds, TimeSpan pause, params string[] roles)
    {
        builder.WithClustering(new ClusterOptions { Roles = roles, SeedNodes = [.. seeds.Select(seed => seed.ToString())] });
        // The first seed waits seed-node-timeout for the others before it forms a cluster of its own, so for it the value stays what it is.
        if (!seeds[0].Equals(self))
        {
            builder.AddHocon(
                ConfigurationFactory.ParseString($"akka.cluster.seed-node-timeout = {2 * JoinActor.LongestPause.TotalSeconds:0}s"),
                HoconAddMode.Prepend);
        }

        return builder.WithActors((system, _) => system.ActorOf(JoinActor.Props(seeds, pause, asks: !seeds[0].Equals(self)), JoinActor.Name));
    }

    /// <summary>Restarts the node if the others remove it before its join completes, or never learn of its join.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="onFatal">Told a <see cref="StartAgainException"/> then.</param>
    public static AkkaConfigurationBuilder AddStartAfterQuarantine(this AkkaConfigurationBuilder builder, Action<Exception> onFatal) =>
        builder.WithActors((system, _) =>
        {
            system.ActorOf(QuarantineActor.Props(onFatal), QuarantineActor.Name);
            system.ActorOf(LostJoinActor.Props(onFatal), LostJoinActor.Name);
        });

    /// <summary>Leaves it to the node's disk, which belongs to a cluster, whom to join and when, so that it never founds another one.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="peers">Where the others may be.</param>
    /// <param name="roles">The roles of this node.</param>
    public static AkkaConfigurationBuilder AddReturning(this AkkaConfigurationBuilder builder, IReadOnlyList<Address> peers, params string[] roles) => builder
        .WithClustering(new ClusterOptions { Roles = roles })
        .AddHocon(ConfigurationFactory.ParseString("akka.cluster.seed-nodes = []"), HoconAddMode.Prepend)
        .WithActors((system, _) => system.ActorOf(JoinActor.Props(peers, JoinActor.LongestPause, asks: false), JoinActor.Name));
}
