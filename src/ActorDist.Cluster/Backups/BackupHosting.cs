using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Cluster.Registers.Replication;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Backups;

/// <summary>Adds backups to a node that has the registers, the quorum store and the replicated objects.</summary>
public static class BackupHosting
{
    /// <summary>Adds the typed client.</summary>
    public static IServiceCollection AddBackups(this IServiceCollection services) => services.AddSingleton<IBackups>(provider =>
    {
        var (system, engine) = (provider.GetRequiredService<ActorSystem>(), provider.GetRequiredService<ReplicaEngine>());
        var objects = new ObjectPart(system, provider.GetRequiredService<QuorumEngine>(), provider.GetRequiredService<NodeDirectory>());
        var (consensus, options) = (provider.GetRequiredService<IConsensus>(), provider.GetRequiredService<EngineOptions>());
        var (notes, time) = (new RestoreNotes(consensus, engine), provider.GetRequiredService<TimeProvider>());
        return new BackupClient(
            engine,
            objects,
            new VersionFloor(engine, options.Settings.OperationTimeout),
            notes,
            provider.GetRequiredService<CrdtCatchUp>(),
            [
                new RegisterPart(consensus, engine, options, provider.GetRequiredService<ReceiptBook>(), time),
                objects,
                new ReplicatedPart(system, provider.GetRequiredService<CrdtSettings>()),
                new OperationPart(provider.GetRequiredService<ICrdts>(), notes),
            ],
            time);
    });
}
