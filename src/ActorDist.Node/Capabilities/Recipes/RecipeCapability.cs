using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Recipes.Palettes;
using ActorDist.Core.Recipes;
using ActorDist.Core.StateMachines;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Node.Capabilities.Recipes;

/// <summary>Adds sessions and coordination recipes, such as locks, elections and queues.</summary>
internal sealed class RecipeCapability(Config config) : Capability
{
    private readonly RecipeSettings _settings = RecipeSettings.From(config);

    /// <inheritdoc/>
    public override IEnumerable<IStateMachine> StateMachines => RecipeMachines.All;

    /// <inheritdoc/>
    public override void AddServices(IServiceCollection services, NodeFoundation node) => services.AddRecipes(node.Directory.Identity, _settings);

    /// <inheritdoc/>
    public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) => akka.AddRecipes();

    /// <inheritdoc/>
    public override IEnumerable<CommandPaletteHandler> Palettes(IServiceProvider services) => [new RecipePalette(services.GetRequiredService<IRecipes>(), _settings)];

    /// <inheritdoc/>
    public override void MapRoutes(IEndpointRouteBuilder routes) => routes.MapRecipeRoutes();
}
