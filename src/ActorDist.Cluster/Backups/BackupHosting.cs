using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorDist.Cluster.Backups;

/// <summary>Adds backups to a host that has the registers. They include the quorum store and the CRDTs if the host has those.</summary>
internal static class BackupHosting
{
    /// <summary>Registers the client. <c>AddActorDist</c> includes it.</summary>
    public static IServiceCollection AddBackups(this IServiceCollection services)
    {
        services.TryAddSingleton<KeyedWrites>();
        services.TryAddSingleton<RestoreNotes>();
        return services.AddSingleton<IBackups>(provider =>
        {
            var (engine, time) = (provider.GetRequiredService<ReplicaEngine>(), provider.GetService<TimeProvider>() ?? TimeProvider.System);
            return new BackupClient(
                engine,
                provider.GetRequiredService<ConsensusClient>(),
                ActivatorUtilities.CreateInstance<RegisterSnapshots>(provider),
                ActivatorUtilities.CreateInstance<KeyedWriteWatch>(provider),
                StoresOf(provider, time),
                new VersionFloor(engine, provider.GetRequiredService<RegisterSettings>().OperationTimeout),
                provider.GetRequiredService<RestoreNotes>(),
                provider.GetService<IRestoredGroups>(),
                time);
        });
    }

    /// <summary>Lets this replica take part in snapshots. Every node needs it, and <c>AddActorDist</c> includes it.</summary>
    public static AkkaConfigurationBuilder AddBackups(this AkkaConfigurationBuilder builder) => builder
        .WithCustomSerializer(
            "snapshots", [typeof(SnapshotRequest), typeof(KeyedWriteRequest), typeof(SnapshotReply)], system => new SnapshotSerializer(system))
        .WithActors((system, _, services) =>
        {
            var (engine, clients) = (services.GetService<ReplicaEngine>()!, services.GetService<ConsensusClient>()!);
            system.ActorOf(SnapshotActor.Props(engine, services.GetService<NodeDisk>()!.Storage), SnapshotActor.Name);
            var writes = services.GetService<KeyedWrites>() ?? new KeyedWrites();
            system.ActorOf(KeyedWriteActor.Props(writes, services.GetService<NodeDirectory>()!), KeyedWriteActor.Name);
            var memory = services.GetService<RestoreMemory>() ?? new RestoreMemory();
            if (memory.IsRestored)
                clients.AwaitsRestore = false;
            if (clients.AwaitsRestore)
                system.ActorOf(RestoreWaiter.Props(clients, new RestoreNotes(clients, engine), memory), "restore-waiter");
        });

    private static BackupStores StoresOf(IServiceProvider provider, TimeProvider time)
    {
        var ungated = ActivatorUtilities.CreateInstance<ConsensusClient>(provider);
        ungated.AwaitsRestore = false;
        var registers = new RegisterPart(
            provider.GetRequiredService<IConsensus>(),
            provider.GetRequiredService<ReplicaEngine>(),
            provider.GetRequiredService<EngineOptions>(),
            provider.GetRequiredService<IdempotencyStore>(),
            time)
        {
            Previews = provider.GetServices<IRestorePreview>(),
            Ungated = ungated,
        };
        var objects = provider.GetService<QuorumActors>() is null ? null : ActivatorUtilities.CreateInstance<ObjectPart>(
            provider, provider.GetRequiredService<QuorumSettings>().Buckets, provider.GetService<NodeClock>() ?? time);
        var catchUp = provider.GetService<CrdtCatchUp>();
        ICrdtPart[] crdts = catchUp is null
            ? []
            : [ActivatorUtilities.CreateInstance<ReplicatedPart>(provider), ActivatorUtilities.CreateInstance<OperationPart>(provider)];
        return new BackupStores(registers, objects, crdts, catchUp)
        {
            RecordKinds =
            [
                new(KeyRecordStateMachine.KindName, EffectKind: null),
                new(TransactionResultStateMachine.KindName, RegisterStateMachine.KindName),
                .. provider.GetServices<RecordKind>(),
            ],
        };
    }
}
