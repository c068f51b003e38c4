using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Crdts.CatchUp;
using ActorDist.Cluster.Crdts.Merging;
using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Cluster.Crdts.Recovery;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Faults.Hocon;
using Akka.DistributedData;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Crdts;

/// <summary>Adds CRDTs to a node. Requires node storage.</summary>
internal static class CrdtHosting
{
    /// <summary>Registers the CRDT client. Requires the node's clock and event log as services.</summary>
    public static IServiceCollection AddCrdts(this IServiceCollection services, CrdtSettings settings) => services
        .AddSingleton(settings)
        .AddSingleton<CrdtCatalogue>()
        .AddSingleton<CrdtCatchUp>()
        .AddSingleton<CounterRights>()
        .AddSingleton<IReplicatedStore, CrdtHandOver>()
        .AddSingleton<IReplicatedStore, OperationHandOver>()
        .AddSingleton<ICrdts, CrdtClient>();

    /// <summary>
    /// Starts the replicator and the catch-up actor. They start eagerly, because quorums also need nodes that no client has used yet.
    /// </summary>
    public static AkkaConfigurationBuilder AddCrdts(this AkkaConfigurationBuilder builder) => builder
        .CorrectAkkaTypes()
        .WithCustomSerializer("crdts", [typeof(IReplicatedState)], system => new CrdtSerializer(system))
        .WithCustomSerializer("crdt-catch-up", [typeof(CatchUpProtocol.ICatchUpMessage)], system => new CatchUpSerializer(system))
        .WithActors((system, _, services) =>
        {
            CorrectingMailbox.WarnIfUnused(system);
            services.GetService<NodeEventLog>()!.Traces.Describers["crdt"] = (key, state) => ReplicatorTrace.Describe(Akka.Cluster.Cluster.Get(system), key, state);

            // Subscribe before the replicator starts and loads the stored states.
            system.EventStream.Subscribe(system.ActorOf(CrdtMergeWatch.Props(services.GetService<NodeEventLog>()!), "crdt-merges"), typeof(DurableKeyChanged));
            var reclaimer = system.ActorOf(RightsReclaimer.Props(services.GetService<CounterRights>()!), "crdt-rights");
            system.EventStream.Subscribe(reclaimer, typeof(DurableKeyChanged));
            var mayLoad = new TaskCompletionSource<TimeSpan>(TaskCreationOptions.RunContinuationsAsynchronously);
            DurableDataGate.Get(system).WaitFor(mayLoad.Task);
            var (engine, options) = (services.GetService<ReplicaEngine>(), services.GetService<EngineOptions>());
            system.ActorOf(
                CrdtUptimeActor.Props(new CrdtUptimeActor.Parts(
                    mayLoad,
                    services.GetService<CrdtSettings>()!.MarksLast
                        ?? system.Settings.Config.WithFallback(DistributedData.DefaultConfig()).Time("akka.cluster.distributed-data.durable.pruning-marker-time-to-live"),
                    options?.Self ?? new ReplicaId(0, (uint)Akka.Cluster.Cluster.Get(system).SelfUniqueAddress.Uid),
                    engine)),
                CrdtUptimeActor.Name);

            DistributedData.Get(system);
            system.ActorOf(CatchUpActor.Props(services.GetService<CrdtSettings>()!.Timeout), CatchUpActor.Name);
        });

    /// <summary>
    /// Starts the causal broadcast for operation-based CRDTs. Call it after adding the registers, because it uses their replica set.
    /// </summary>
    public static AkkaConfigurationBuilder AddCrdtOperations(this AkkaConfigurationBuilder builder, INodeStorage storage, NodeIdentity identity) => builder
        .WithCustomSerializer(
            "crdt-operations",
            [typeof(OperationFrame), typeof(ForwardedRequests.Request), typeof(ForwardedRequests.Reply)],
            system => new OperationSerializer(system))
        .WithActors((system, _, services) => system.ActorOf(
            OperationActor.Props(new OperationActor.Parts(
                ReplicaId.From(identity.DiskId.Value),
                storage,
                services.GetService<ReplicaEngine>()!,
                services.GetService<NodeDirectory>()!,
                services.GetService<CrdtCatalogue>()!,
                services.GetService<NodeEventLog>()!,
                services.GetService<CrdtSettings>()!,
                TimeProvider.System)),
            OperationActor.Name))
        .WithActors((system, _, services) => system.ActorOf(
            ForwardedRequests.Props(services.GetService<CrdtCatalogue>()!, services.GetService<CrdtSettings>()!), ForwardedRequests.Name));

    private static AkkaConfigurationBuilder CorrectAkkaTypes(this AkkaConfigurationBuilder builder)
    {
        ReplicatorWire.CheckAkka();
        builder.AddHocon(CorrectedStateSerializer.Hocon, HoconAddMode.Prepend);
        return string.IsNullOrEmpty(builder.Configuration.Value.GetString(CorrectingMailbox.DispatcherSetting))
            ? builder.AddHocon(CorrectingMailbox.Hocon, HoconAddMode.Prepend)
            : builder;
    }
}
