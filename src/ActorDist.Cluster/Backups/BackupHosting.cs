using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Returning;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Backups;

/// <summary>Adds backups to a node that has the registers, the quorum store and the replicated objects.</summary>
public static class BackupHosting
{
    /// <summary>Adds the typed client.</summary>
    public static IServiceCollection AddBackups(this IServiceCollection services) => services.AddSingleton<IBackups>(provider =>
    {
        var (system, engine) = (provider.GetRequiredService<ActorSystem>(), provider.GetRequiredService<ReplicaEngine>());
        var (consensus, options) = (provider.GetRequiredService<IConsensus>(), provider.GetRequiredService<EngineOptions>());
        var (notes, time) = (new RestoreNotes(consensus, engine), provider.GetRequiredService<TimeProvider>());
        return new BackupClient(
            engine,
            ActivatorUtilities.CreateInstance<RegisterSnapshots>(provider),
            new RegisterPart(consensus, engine, options, provider.GetRequiredService<ReceiptBook>(), time)
            {
                Previews = provider.GetServices<IRestorePreview>(),
            },
            new ObjectPart(
                system,
                provider.GetRequiredService<QuorumEngine>(),
                engine,
                provider.GetRequiredService<NodeDirectory>(),
                provider.GetRequiredService<QuorumSettings>().Buckets,
                provider.GetService<NodeClock>() ?? time),
            [
                new ReplicatedPart(system, provider.GetRequiredService<CrdtSettings>(), provider.GetRequiredService<ReplicaEngine>()),
                new OperationPart(provider.GetRequiredService<ICrdts>(), notes),
            ],
            new VersionFloor(engine, options.Settings.OperationTimeout),
            notes,
            provider.GetRequiredService<CrdtCatchUp>(),
            time);
    });

    /// <summary>Lets this replica take part in snapshots. Call it on every node: see <see cref="BackupReport.IsSnapshot"/>.</summary>
    public static AkkaConfigurationBuilder AddBackups(this AkkaConfigurationBuilder builder) => builder
        .WithCustomSerializer("snapshots", [typeof(SnapshotRequest), typeof(SnapshotReply)], system => new SnapshotSerializer(system))
        .WithActors((system, _, services) => system.ActorOf(
            SnapshotActor.Props(services.GetService<ReplicaEngine>()!, services.GetService<NodeDisk>()!.Storage), SnapshotActor.Name));
}
