using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Quorum.Reports;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Quorum;

/// <summary>Adds the quorum store to a node that has the registers, whose set of replicas it shares.</summary>
internal static class QuorumHosting
{
    /// <summary>Registers the quorum store's clients.</summary>
    /// <param name="services">Must contain an <see cref="ActorSystem"/>, a <see cref="NodeDirectory"/> and a
    /// <see cref="NodeEventLog"/>.</param>
    /// <param name="storage">The node's storage.</param>
    /// <param name="directory">The node's data directory.</param>
    /// <param name="settings">Buckets, limits and timeouts.</param>
    /// <param name="clock">The clock for last-write-wins timestamps.</param>
    /// <param name="onFatal">Stops the node after an unrecoverable error. Called at most once.</param>
    /// <exception cref="DataDirectoryException">The replica's stored state cannot be read.</exception>
    public static IServiceCollection AddQuorum(
        this IServiceCollection services,
        INodeStorage storage,
        DataDirectory directory,
        QuorumSettings settings,
        NodeClock clock,
        Action<Exception> onFatal)
    {
        var identity = directory.Identity;
        var store = new QuorumStore(storage);
        var options = new QuorumNodeOptions(
            new Core.Consensus.Member(ReplicaId.From(identity.DiskId.Value), identity.Name), identity.Incarnation, settings, clock, onFatal);
        services.AddSingleton(settings);
        services.AddSingleton<IQuorumChannel>(provider =>
        {
            var akka = new AkkaQuorumChannel(provider.GetRequiredService<ActorSystem>(), provider.GetRequiredService<NodeDirectory>());
            return provider.GetService<IReplicaStreams>() is { } streams ? new StreamQuorumChannel(streams, akka) : akka;
        });
        services.AddSingleton<ISharedStreamReceiver, QuorumStreamReceiver>();
        services.AddSingleton(options).AddSingleton(store).AddSingleton<QuorumActors>();
        services.AddSingleton<IReplicatedStore, QuorumHandOver>();
        services.AddSingleton<IQuorum, QuorumClient>();
        services.AddSingleton<IQuorumReplicas, QuorumAdministration>();
        services.AddSingleton<IReplicaCensus, ReplicaCensus>();
        return services;
    }

    /// <summary>Starts the quorum actors. Call it after adding the registers.</summary>
    /// <param name="builder">The actor system's builder.</param>
    public static AkkaConfigurationBuilder AddQuorum(this AkkaConfigurationBuilder builder) => builder
        .AddHocon(QuorumSupervisor.Hocon, HoconAddMode.Append)
        .WithCustomSerializer("quorum", [typeof(IQuorumMessage)], system => new QuorumSerializer(system))
        .WithActors((system, _, services) =>
        {
            var actors = services.GetService<QuorumActors>()!;
            var (store, channel) = (services.GetService<QuorumStore>()!, services.GetService<IQuorumChannel>()!);
            var (registers, directory) = (services.GetService<ReplicaEngine>()!, services.GetService<NodeDirectory>()!);
            system.ActorOf(Props.Create(() => new QuorumSupervisor(actors, store, channel, registers, directory)), QuorumSupervisor.Name);
            system.ActorOf(QuorumChannelActor.Props(actors), QuorumChannelActor.Name);
            system.ActorOf(QuorumReporter.Props(actors), QuorumReporter.Name);
        });
}
