using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Recipes;

/// <summary>Adds the recipes to a node that has registers; their state machines are <see cref="Core.Recipes.RecipeMachines.All"/>.</summary>
internal static class RecipeHosting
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
            var store = services.GetService<AcceptorStore>();
            system.ActorOf(SessionKeeper.Props(services.GetService<IRecipes>()!), SessionKeeper.Name);
            system.ActorOf(
                SessionSweeper.Props(
                    new SessionGroupList(services.GetService<IConsensus>()!, () => OwnSessionGroups(system, store)),
                    services.GetService<SessionEnd>()!,
                    services.GetService<NodeDirectory>()!,
                    services.GetService<RecipeSettings>()!,
                    services.GetService<RegisterSettings>()!),
                "session-sweeper");
        });

    /// <summary>Null unless this node receives all writes, as a replica in a cluster without broken links.</summary>
    private static IReadOnlyList<RegisterKey>? OwnSessionGroups(ActorSystem system, AcceptorStore? store)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        var isReplica = ReplicaMembership.Get(system).Current?.Members.Contains(cluster.SelfUniqueAddress) == true;
        return isReplica && cluster.State.Unreachable.Count == 0 ? store?.ListKeys(SessionGroupList.Prefix, after: null, int.MaxValue) : null;
    }
}
