using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Palettes;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Faults;

/// <summary>Adds fault injection for links, clocks and processes, if it is enabled.</summary>
internal sealed class FaultCapability(Config config) : Capability
{
    private readonly FaultSettings _settings = FaultSettings.From(config);

    /// <inheritdoc/>
    public override IEnumerable<string> Panels => _settings.Enabled ? ["faults"] : [];

    /// <inheritdoc/>
    public override IEnumerable<string> RoutesAnsweredOnce => ["/v1/faults"];

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services
        .AddFaults(node.Settings.Name, _settings)
        .AddSingleton<IFaultPeers>(new HttpFaultPeers(node.Settings.HttpTokens, _settings.ControlTimeout, node.Settings.HttpTls));

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        if (services.GetService<NodeFaults>() is not { } links)
            return;

        var clock = services.GetRequiredService<NodeClock>();
        services.GetRequiredService<FaultMemory>().HandOverTo(links, clock, services.GetRequiredService<NodeDirectory>());
        akka.AddFaults(links);
    }

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [new FaultPalette(services.GetRequiredService<IFaults>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapFaultRoutes(_settings.Enabled);
}
