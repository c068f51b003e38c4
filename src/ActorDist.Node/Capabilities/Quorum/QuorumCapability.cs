using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Palettes;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Quorum;

/// <summary>Adds the quorum store.</summary>
internal sealed class QuorumCapability(Config config) : Capability
{
    private readonly QuorumSettings _settings = QuorumSettings.From(config);

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/v1/quorum"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) =>
        services.AddQuorum(node.Storage, node.Directory, _settings, node.Settings.Clock, node.OnFatal);

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) => akka.AddQuorum();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
        [new QuorumPalette(services.GetRequiredService<IQuorum>(), services.GetRequiredService<IQuorumReplicas>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapQuorumRoutes();
}
