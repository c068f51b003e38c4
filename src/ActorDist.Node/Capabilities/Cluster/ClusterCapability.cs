using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Lifecycle;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Monitoring;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Lifecycle;
using ActorDist.Faults.Hocon;
using ActorDist.Management.Membership;
using ActorDist.Node.Configuration;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>Adds cluster membership: discovery, health checks and failover.</summary>
internal sealed class ClusterCapability(Config config) : Capability
{
    private readonly TakeoverSettings _takeover = TakeoverSettings.From(config);
    private readonly string _startCommand = config.GetString("actordist.node.start-command", "");

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/cluster/members", "/v1/log", "/v1/upgrade"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services
        .AddSingleton<NodeDirectory>()
        .AddSingleton(provider => new PhiReadings(provider.GetRequiredService<ActorSystem>()))
        .AddSingleton(CreateQuorumProbe)
        .AddSingleton<CoordinatorCheck>()
        .AddSingleton<NodeHealth>()
        .AddSingleton<DiskTrend>()
        .AddHostedService<DiskSampler>()
        .AddSingleton<RepairHealth>()
        .AddSingleton(provider => ActivatorUtilities.CreateInstance<RestartHealth>(provider, MemberOf(node)))
        .AddSingleton<StopGate>()
        .AddSingleton<ShardHealth>()
        .AddSingleton(provider => new LocalHealth(
            node.Settings.Name,
            _startCommand,
            () => provider.GetService<NodeFaults>()?.Rules().Any(fault => fault.Rule.IsCut) ?? false,
            () => HealthRoutes.ProbeAsync(provider)))
        .AddSingleton<ClusterDoctor>();

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        var (node, directory) = (services.GetRequiredService<NodeFoundation>(), services.GetRequiredService<NodeDirectory>());
        akka.WithActors((system, _) => ClusterVersion.Get(system).StoreIn(node.Storage));
        var plan = PlanOf(node.Settings, services);
        akka.AddJoining(plan, node.Settings.Peers.Search, NodeRoles.Of(node.Settings.Name, node.Settings.Config))
            .AddLifecycle(plan, node.Settings.Peers.Search)
            .WithActors((system, _) => services.GetRequiredService<ShardHealth>().Start(system))
            .WithActors((system, _) => system.ActorOf(SharedSettingsCheck.Props(directory, node.Settings.Config), SharedSettingsCheck.Name))
            .AddNodeDirectory(directory)
            .WithActors((system, _) => ReachabilityRepair.Start(system))
            .AddTakeover(directory, _takeover, services.GetRequiredService<ILinkFaults>().IsConnectable)
            .WithCustomSerializer("health", [typeof(HealthReporter.IMessage)], system => new HealthSerializer(system))
            .WithActors((system, _) => system.ActorOf(
                HealthReporter.Props(
                    services.GetRequiredService<NodeClock>(),
                    async () => [.. await HealthRoutes.FindingsAsync(services), .. ProblemHealth.Check(system)]),
                HealthReporter.Name))
            .WithActors((system, _) => system.ActorOf(ConditionReporter.Props(() => ExamineAsync(services)), ConditionReporter.Name));
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
        StandardPalettes.Create(services.GetRequiredService<ILogThreshold>(), services.GetRequiredService<ClusterDoctor>());

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        routes.MapHealthRoutes();
        routes.MapRestartRoutes();
        routes.MapClusterRoutes();
        routes.MapMemberRoutes();
        routes.MapLogRoutes();
        routes.MapUpgradeRoutes();
    }

    private static Task<ReplicaCondition> ExamineAsync(IServiceProvider services) =>
        services.GetRequiredService<RestartHealth>().ExamineAsync(services.GetRequiredService<StopGate>().Intent);

    private static Member MemberOf(NodeFoundation node) => new(ReplicaId.From(node.Directory.Identity.DiskId.Value), node.Settings.Name);

    /// <summary>Clients and load balancers leave a node on this probe's word, so an old result would add to their wait.</summary>
    private static QuorumProbe CreateQuorumProbe(IServiceProvider services)
    {
        var consensus = services.GetRequiredService<IConsensus>();
        var replicas = services.GetRequiredService<IReplicas>();
        var time = services.GetRequiredService<TimeProvider>();
        return new QuorumProbe(consensus, replicas, time) { ReuseFor = TimeSpan.FromMilliseconds(100) };
    }

    private LifecycleOptions PlanOf(NodeSettings settings, IServiceProvider services)
    {
        var peers = settings.Peers;
        var hasData = services.BelongsToCluster();
        var seeds = peers.Search is null ? peers.Seeds.Union(services.RememberedPeers(peers.Self)) : peers.Seeds;

        // Akka itself retries for the first seed, which forms a cluster after a timeout.
        var retries = peers.Search is null && !hasData && !peers.IsFirstSeed;
        return new LifecycleOptions([.. seeds.Select(NodeViewReader.AddressOf)])
        {
            HasData = hasData,
            SeedRetry = retries ? (long)settings.Config.Time("actordist.node.join-retry").TotalMilliseconds : null,
        };
    }
}
