using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Recipes;

/// <summary>Adds the recipes to a node that has registers; their state machines are <see cref="Core.Recipes.RecipeMachines.All"/>.</summary>
public static class RecipeHosting
{
    /// <summary>Registers the recipe client. Requires registers. The node's identity is used in session IDs.</summary>
    public static IServiceCollection AddRecipes(this IServiceCollection services, NodeIdentity identity, RecipeSettings settings) =>
        services.AddSingleton(settings).AddRecipeClient(_ => identity);

    internal static IServiceCollection AddRecipeClient(this IServiceCollection services, Func<IServiceProvider, NodeIdentity> node) => services
        .AddSingleton(provider =>
        {
            // Include the disk ID, so that a new cluster with the same node names cannot reissue the session IDs of a lost one.
            var identity = node(provider);
            return new SessionGroups($"{identity.Name}-{identity.DiskId.ToString()[..8]}", identity.Incarnation);
        })
        .AddSingleton<KnownSessions>()
        .AddSingleton<SessionEnd>()
        .AddSingleton<WaitEnds>()
        .AddSingleton<IRecipes, RecipeClient>();

    /// <summary>Starts the actors that expire sessions and renew this process's own.</summary>
    public static AkkaConfigurationBuilder AddRecipes(this AkkaConfigurationBuilder builder) =>
        builder.WithActors((system, _, services) =>
        {
            system.ActorOf(SessionKeeper.Props(services.GetService<IRecipes>()!), SessionKeeper.Name);
            system.ActorOf(
                SessionSweeper.Props(
                    services.GetService<IConsensus>()!,
                    services.GetService<SessionEnd>()!,
                    services.GetService<NodeDirectory>()!,
                    services.GetService<RecipeSettings>()!,
                    services.GetService<RegisterSettings>()!),
                "session-sweeper");
        });
}
