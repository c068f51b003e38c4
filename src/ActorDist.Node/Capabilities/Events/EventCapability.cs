using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Events.Palettes;
using ActorDist.Cluster.Monitoring;
using ActorDist.Node.Logging;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Events;

/// <summary>Adds the live stream of cluster events, and request traces.</summary>
internal sealed class EventCapability(Config config) : Capability
{
    private readonly EventSettings _settings = EventSettings.From(config);

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node)
    {
        services.AddEvents(node.Directory.Identity, _settings);
        if (_settings.File)
        {
            services.AddHostedService(provider => EventFile.Open(
                node.Settings.Config, Path.Combine(node.Directory.Path, "log"), provider.GetRequiredService<NodeEventLog>()));
        }
    }

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) => akka.AddEvents();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [new EventsPalette(services.GetRequiredService<GatheredEvents>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes)
    {
        routes.MapEventRoutes();
        routes.MapTraceRoutes();
    }
}
