using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Registers;

/// <summary>Adds the consensus registers, which run the state machines of all capabilities.</summary>
internal sealed class RegisterCapability(Config config) : Capability
{
    private readonly RegisterSettings _settings = RegisterSettings.From(config) with { GreetsPeers = true };

    /// <inheritdoc/>
    public override IEnumerable<IStateMachine> StateMachines => [new RegisterStateMachine()];

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/v1/replicas"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) =>
        services.AddRegisters(node.Storage, node.Directory, _settings, node.StateMachines, node.OnFatal).AddSingleton<RegisterQueries>();

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        var node = services.GetRequiredService<NodeFoundation>();
        var peers = node.Settings.Peers;
        akka.AddRegisters(peers.Search is null ? peers.IsFirstSeed : null, peers.Seeds);
        if (node.Storage is not NodeStorage storage)
            return;
        akka.WithActors((system, _) =>
        {
            var engine = services.GetRequiredService<ReplicaEngine>();
            var options = services.GetRequiredService<EngineOptions>();
            var nodes = services.GetRequiredService<NodeDirectory>();
            system.ActorOf(DiskStallActor.Props(storage, engine, options, nodes), DiskStallActor.Name);
        });
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services)
    {
        var replicas = services.GetRequiredService<IReplicas>();
        var (registers, queries) = (services.GetRequiredService<IRegisters>(), services.GetRequiredService<RegisterQueries>());
        return [new RegisterPalette(registers, replicas) { Queries = queries }, new ReplicasPalette(replicas)];
    }

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        routes.MapRegisterRoutes();
        routes.MapRegisterQueryRoutes();
        routes.MapReplicaRoutes();
    }
}
