using ActorDist.Cluster.Backups.Snapshots;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Crdts.Palettes;
using ActorDist.Cluster.Registers.Idempotency;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Crdts;

/// <summary>Adds CRDTs and collaboratively edited documents.</summary>
internal sealed class CrdtCapability(Config config) : Capability
{
    private readonly CrdtSettings _settings = CrdtSettings.From(config);

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/v1/crdts", "/v1/documents"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddCrdts(_settings).AddDocuments();

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        var node = services.GetRequiredService<NodeFoundation>();
        akka.AddCrdts().AddCrdtOperations(node.Storage, node.Directory.Identity).AddDocuments();
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services)
    {
        var crdts = services.GetRequiredService<ICrdts>();
        var writes = services.GetRequiredService<KeyedWrites>();
        var keyed = new KeyedCrdtChanges(crdts, services.GetRequiredService<NamedEffects>(), writes.EnterAsync);
        return [new CrdtPalette(crdts) { Keyed = keyed }];
    }

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        routes.MapCrdtRoutes();
        routes.MapDocumentRoutes();
    }
}
