using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Names;
using ActorDist.Cluster.Names.Palettes;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Names;

/// <summary>Adds the pbm palette that lists the names of existing resources.</summary>
internal sealed class NameCapability : Capability
{
    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddSingleton<KeyNames>();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
    [
        new NamesPalette(new ExistingNames(
            services.GetRequiredService<KeyNames>(), services.GetRequiredService<NodeDirectory>(), services.GetRequiredService<ICrdts>(),
            services.GetRequiredService<ActorSystem>(), services.GetServices<Capability>().SelectMany(each => each.Names(services)))),
    ];
}
