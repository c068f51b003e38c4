using System.Net;
using ActorDist.Cluster.Engines;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Cluster.Registers.Bootstrap;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Collection;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.HandingOver;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Streams;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.Transactions;
using Akka.Actor;
using Akka.Hosting;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Registers;

/// <summary>Adds the registers to a node.</summary>
internal static class RegisterHosting
{
    /// <summary>Registers the replica engine and its clients.</summary>
    /// <param name="services">Must contain an <see cref="ActorSystem"/>, a <see cref="NodeDirectory"/> and a
    /// <see cref="NodeEventLog"/>.</param>
    /// <param name="storage">The node's storage.</param>
    /// <param name="directory">The node's data directory.</param>
    /// <param name="settings">Limits and timeouts.</param>
    /// <param name="machines">The state machines, the same on every node. Internal ones are added automatically.</param>
    /// <param name="onFatal">Stops the node after an unrecoverable error. Called at most once.</param>
    /// <exception cref="DataDirectoryException">The replica's stored state is unreadable or missing.</exception>
    public static IServiceCollection AddRegisters(
        this IServiceCollection services,
        INodeStorage storage,
        DataDirectory directory,
        RegisterSettings settings,
        IEnumerable<IStateMachine> machines,
        Action<Exception> onFatal)
    {
        services.AddSingleton(new NodeDisk(directory, storage));
        services.AddSingleton(new AcceptorStore(storage, directory, settings.RecentBytes));
        services.AddSingleton(settings);
        services.AddSingleton(OptionsOf(directory.Identity, settings, machines, onFatal));
        if ((settings.StreamEndPoint ?? settings.TlsStreamEndPoint) is not null)
            services.AddReplicaStreams().AddSingleton(provider => Listen(provider.GetRequiredService<EngineOptions>(), provider));
        return services.AddRegisterEngine(directory);
    }

    internal static EngineOptions OptionsOf(
        NodeIdentity identity, RegisterSettings settings, IEnumerable<IStateMachine> machines, Action<Exception> onFatal)
    {
        IStateMachine[] builtIn =
        [
            new ConfigurationStateMachine(), new KeyRecordStateMachine(), new KeyLedgerStateMachine(),
            new TransactionResultStateMachine(), new KeyHorizonStateMachine(),
        ];
        return new EngineOptions(
            new Core.Consensus.Member(ReplicaId.From(identity.DiskId.Value), identity.Name),
            identity.Incarnation,
            new StateMachineSet([.. machines, .. builtIn]),
            settings,
            onFatal);
    }

    /// <summary>Adds the services that need neither the settings nor the open storage until they are resolved.</summary>
    internal static IServiceCollection AddRegisterEngine(this IServiceCollection services, DataDirectory directory)
    {
        services.AddSingleton(PeersFile.Load(directory.Path));
        services.AddSingleton<IReplicaChannel>(provider =>
        {
            var akka = new AkkaReplicaChannel(provider.GetRequiredService<ActorSystem>(), provider.GetRequiredService<NodeDirectory>());
            return provider.GetService<IReplicaStreams>() is { } streams ? new StreamReplicaChannel(streams, akka) : akka;
        });
        services.AddSingleton<ChosenFeed>();
        services.AddSingleton<ArchiveCandidates>();
        services.AddSingleton<WritePriority>();
        services.AddSingleton<ReplicaEngine>();
        services.AddSingleton<DiskGuard>();
        services.AddSingleton<HandOverTracker>();
        services.AddSingleton<ReplicaAdministration>();
        services.AddSingleton<IReplicas>(provider => provider.GetRequiredService<ReplicaAdministration>());
        services.AddSingleton<ConsensusClient>();
        services.AddSingleton<AcknowledgedKeys>();
        services.AddSingleton(provider =>
        {
            var directory = provider.GetRequiredService<NodeDirectory>();
            return new KeySpellings(() => directory.Nodes.Any(node => !node.UnquotesKeys));
        });
        services.AddSingleton<RecordSpace>();
        services.AddSingleton<IdempotencyStore>();
        services.AddSingleton<IdempotentOperations>();
        services.AddSingleton<IConsensus>(provider => provider.GetRequiredService<IdempotentOperations>());
        services.AddSingleton(provider => new NamedEffects(
            provider.GetRequiredService<ConsensusClient>(), provider.GetRequiredService<IdempotencyStore>()));
        services.AddSingleton<IRegisters, RegisterClient>();
        services.AddSingleton<IRegisterWatch, RegisterWatch>();
        return services;
    }

    /// <summary>The loopback address for replica streams without TLS, or null if the node accepts none.</summary>
    public static IPEndPoint? ReplicaStreamEndPoint(this IServiceProvider services) => services.GetService<StreamListeners>()?.Plain?.EndPoint;

    /// <summary>The port for replica streams with TLS, or 0 if the node accepts none.</summary>
    public static int ReplicaTlsStreamPort(this IServiceProvider services) => services.GetService<StreamListeners>()?.Tls?.EndPoint.Port ?? 0;

    /// <summary>Whether the node has a stored replica set. Such a node never bootstraps a new cluster.</summary>
    public static bool BelongsToCluster(this IServiceProvider services) => services.GetRequiredService<AcceptorStore>().Meta.Configuration.Epoch > 0;

    /// <summary>Returns the last known addresses of the cluster's other nodes, excluding the given own address.</summary>
    public static IEnumerable<Address> RememberedPeers(this IServiceProvider services, Address self) => services.GetRequiredService<PeersFile>().Of(self);

    /// <summary>Starts the engine and the actors that connect it to other nodes.</summary>
    /// <param name="builder">The actor system's builder.</param>
    /// <param name="isFirstSeed">Whether this node bootstraps a new cluster. If null, the oldest member does.</param>
    /// <param name="seeds">The seed nodes.</param>
    public static AkkaConfigurationBuilder AddRegisters(this AkkaConfigurationBuilder builder, bool? isFirstSeed, params IReadOnlyList<Address> seeds) => builder
        .WithCustomSerializer("registers", [typeof(IRegistersMessage)], system => new RegistersSerializer(system))
        .WithActors((system, _, services) =>
        {
            var engine = services.GetService<ReplicaEngine>()!;
            var store = services.GetService<AcceptorStore>()!;
            var options = services.GetService<EngineOptions>()!;
            var directory = services.GetService<NodeDirectory>()!;
            var disk = services.GetService<NodeDisk>()!;
            var guard = services.GetService<DiskGuard>()!;
            var feed = services.GetService<ChosenFeed>()!;
            var consensus = services.GetService<IConsensus>()!;
            feed.DeliverTo(system.ActorOf(WatchKeeper.Props(options.Self, feed, directory, consensus), WatchKeeper.Name));
            var receipts = services.GetService<ArchiveCandidates>()!;
            var idempotency = services.GetService<IdempotencyStore>()!;
            receipts.DeliverTo(system.ActorOf(IdempotencyArchiver.Props(idempotency, engine, options), IdempotencyArchiver.Name));
            system.ActorOf(IdempotencyExpiry.Props(idempotency, engine, store, options), "receipt-expiry");
            KeyClockKeeper.Restore(options.Clients, disk.Storage);
            system.ActorOf(KeyClockKeeper.Props(options.Clients, disk.Storage), KeyClockKeeper.Name);
            var priority = services.GetService<WritePriority>()!;
            priority.DeliverTo(system.ActorOf(ClaimKeeper.Props(priority, directory), ClaimKeeper.Name));
            ReplicaMembership.Get(system).Follow(new ReplicaMembership.Source(
                () => engine.Replica?.Configuration ?? Configuration.None, directory, ReplicaNodes.ByDisk, () => engine.Cluster,
                CountsOutsiders: options.Settings.GreetsPeers));
            engine.SlowNodes = SlowNodes.Get(system);
            engine.Start();
            system.ActorOf(LatencyActor.Props(options.Self, SyncTime), LatencyActor.Name);
            system.ActorOf(ReplicaChannelActor.Props(engine), ReplicaChannelActor.Name);
            system.ActorOf(ReplicaReporter.Props(engine, store, options.Node), ReplicaReporter.Name);
            system.ActorOf(
                BootstrapActor.Props(engine, directory, options.Node, isFirstSeed, options.Settings, seeds), BootstrapActor.Name);
            IReplicatedStore[] stores = [.. services.GetService<IEnumerable<IReplicatedStore>>()!];
            system.ActorOf(StoreReporter.Props(engine, options.Self, stores), StoreReporter.Name);
            var driver = HandOverDriver.Props(
                engine, options.Self, directory, services.GetService<HandOverTracker>()!, stores, options.Settings.ResumeChangeAfter);
            system.ActorOf(driver, "replica-hand-over");
            system.ActorOf(OldCopyCheckActor.Props(guard, directory), OldCopyCheckActor.Name);
            if (options.Settings.GreetsPeers)
                system.ActorOf(GreetingActor.Props(engine, directory, services.GetService<PeersFile>()!), GreetingActor.Name);
            if (options.Settings.CollectAfter > TimeSpan.Zero)
            {
                var collector = TombstoneCollector.Props(engine, store, directory, options, idempotency, EndAsync);
                system.ActorOf(collector, "tombstone-collector");
            }

            TimeSpan SyncTime() => (disk.Storage as NodeStorage)?.ExpectedSyncTime ?? TimeSpan.Zero;

            Task EndAsync(TransactionLock abandoned) => services.GetService<AbandonedLockHandler>()?.Invoke(abandoned) ?? Task.CompletedTask;
        });

    /// <summary>Accepts replica streams. Other stores share them by wrapping their frames in otherwise empty register frames.</summary>
    private static StreamListeners Listen(EngineOptions options, IServiceProvider services)
    {
        var (engine, passenger) = (services.GetRequiredService<ReplicaEngine>(), services.GetService<ISharedStreamReceiver>());
        var (system, directory) = (services.GetRequiredService<ActorSystem>(), services.GetRequiredService<NodeDirectory>());
        var flows = services.GetService<NodeFaults>() is { } faults ? new StreamFlows(faults, directory) : null;
        return new StreamListeners(options.Settings.StreamEndPoint, options.Settings.TlsStreamEndPoint, options.Self, system, Take);

        void Take(IReadOnlyList<ReadOnlyMemory<byte>> arrived)
        {
            List<ReceivedFrame> own = [];
            List<ByteString> others = [];
            foreach (var bytes in arrived)
            {
                var frame = Schema.Frame.Parser.ParseFrom(bytes.Span);
                if (flows?.Arrives(ReplicaWire.Decode(frame.From), bytes.Length) == false)
                    continue;
                if (frame.Passenger.IsEmpty)
                    own.Add(ReceivedFrame.Decode(frame));
                else
                    others.Add(frame.Passenger);
            }

            if (own.Count > 0)
                engine.Run(new EngineInputs<ReplicaEngine>(own), maySync: true);
            if (others.Count > 0)
                passenger?.Take(others);
        }
    }
}
