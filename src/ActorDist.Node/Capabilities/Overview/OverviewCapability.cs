using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Monitoring;
using ActorDist.Management.Overview;
using ActorDist.Management.Overview.Palettes;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Overview;

/// <summary>Adds the cluster overview. Its route is mapped with the dashboard, because the response lists the enabled panels.</summary>
internal sealed class OverviewCapability : Capability
{
    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddSingleton(provider =>
        new ClusterOverview(provider.GetRequiredService<OverviewSources>().ShardCounts, provider.GetRequiredService<TimeProvider>()));

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) =>
        akka.AddOverview(services.GetRequiredService<OverviewSources>());

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [new OverviewPalette(services.GetRequiredService<ClusterOverview>())];
}
