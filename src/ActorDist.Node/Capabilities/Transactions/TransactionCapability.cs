using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Transactions;
using ActorDist.Cluster.Transactions.Palettes;

namespace ActorDist.Node.Capabilities.Transactions;

/// <summary>Adds atomic transactions over several registers.</summary>
internal sealed class TransactionCapability : Capability
{
    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddTransactions();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) =>
        [new TransactionPalette(services.GetRequiredService<ITransactions>(), services.GetRequiredService<IConsensus>())];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapTransactionRoutes();
}
