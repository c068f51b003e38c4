using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Cluster.Lifecycle;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.Recipes;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Cluster.Hosting;

/// <summary>
/// Embeds registers and recipes in your application. Call AddActorDist on both the services and the actor system builder.
/// </summary>
public static class ActorDistHosting
{
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Raises Akka.Remote's frame limits, which replication frames can exceed. The application's own settings override these.
    /// </summary>
    private static readonly Config Frames = ConfigurationFactory.ParseString(
        "akka.remote.dot-netty.tcp { maximum-frame-size = 4 MiB, send-buffer-size = 2 MiB, receive-buffer-size = 2 MiB }");

    /// <summary>
    /// Locks the data directory and registers <see cref="IRegisters"/>, <see cref="ITransactions"/> and <see cref="IRecipes"/>. They read
    /// their settings from the actor system's HOCON. If the disk fails, the application exits with code 1.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="name">The node's permanent name, such as n1.</param>
    /// <param name="folder">The node's own data directory. It holds consensus state, so it must be on persistent storage.</param>
    /// <param name="replicas">The planned number of replicas, the same on every node. A majority of them must be running.</param>
    /// <exception cref="DataDirectoryException">The directory belongs to another node, or is in use, damaged or not writable.</exception>
    public static IServiceCollection AddActorDist(this IServiceCollection services, string name, string folder, int replicas = 3)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(replicas, 1);
        services.TryAddSingleton(new NodeClock());
        var opened = NodeFolder.Open(folder, name);
        return services
            .AddSingleton(_ => opened)
            .AddHostedService(provider => provider.GetRequiredService<NodeFolder>())
            .AddSingleton<EmbeddedConfig>()
            .AddSingleton(provider => provider.GetRequiredService<EmbeddedConfig>().Registers(replicas))
            .AddSingleton(provider => RecipeSettings.From(ConfigOf(provider)))
            .AddSingleton(provider => EventSettings.From(ConfigOf(provider)))
            .AddSingleton(provider => provider.GetRequiredService<NodeFolder>()
                .OpenStorage(NodeStorageOptions.FromConfig(ConfigOf(provider).GetConfig("actordist.storage"))))
            .AddSingleton(provider => new AcceptorStore(
                provider.GetRequiredService<NodeDisk>().Storage, opened.Directory, provider.GetRequiredService<RegisterSettings>().RecentBytes))
            .AddSingleton(provider => RegisterHosting.OptionsOf(
                IdentityOf(provider), provider.GetRequiredService<RegisterSettings>(), [new RegisterStateMachine(), .. RecipeMachines.All], opened.Fail))
            .AddSingleton(provider => new NodeEventLog(
                name, IdentityOf(provider).Start, provider.GetRequiredService<EventSettings>(), TimeProvider.System))
            .AddSingleton<GatheredEvents>()
            .AddSingleton<NodeDirectory>()
            .AddRegisterEngine(opened.Directory)
            .AddTransactions()
            .AddBackups()
            .AddRecipeClient(IdentityOf);
    }

    /// <summary>
    /// Starts ActorDist with the actor system, and adds the cluster role <c>actordist</c>. Call it after <c>WithClustering</c>.
    /// </summary>
    public static AkkaConfigurationBuilder AddActorDist(this AkkaConfigurationBuilder akka, IServiceProvider services)
    {
        ArgumentNullException.ThrowIfNull(akka);
        services.GetRequiredService<EmbeddedConfig>().Builder = akka;
        var config = akka.Configuration.GetOrElse(Config.Empty);
        IReadOnlyList<Address> seeds = [.. config.GetStringList("akka.cluster.seed-nodes", []).Select(Address.Parse)];
        var roles = config.GetStringList("akka.cluster.roles", []).Append(Participants.Role).Select(role => role.ToHocon());

        // A node with existing data must not bootstrap a new cluster. It finds the other replicas and joins them instead.
        var isBound = services.GetRequiredService<NodeFolder>().Directory.Identity.ClusterId is not null;
        if (isBound)
        {
            akka.AddHocon("akka.cluster.seed-nodes = []", HoconAddMode.Prepend)
                .WithActors((system, _) => JoinAdvice.OfReplica(seeds).UseFor(system));
        }

        return akka
            .AddHocon(Frames, HoconAddMode.Append)
            .AddHocon($"akka.cluster.roles = [{string.Join(", ", roles)}]", HoconAddMode.Prepend)
            .AddNodeDirectory(services.GetRequiredService<NodeDirectory>())
            .AddRegisters(isFirstSeed: null, seeds)
            .AddLifecycle(new LifecycleOptions([.. seeds.Select(NodeViewReader.AddressOf)]) { IsEmbedded = true }, search: null)
            .AddRecipes()
            .AddBackups()
            .WithActors((system, _) =>
            {
                ReachabilityRepair.Start(system);
                WarnOfMistakes(system, services.GetRequiredService<EmbeddedConfig>());
                NodeDirectory.Announce(system, Describe(system, IdentityOf(services)));

                // If the previous run stopped in the middle of the bootstrap, there is no cluster to rejoin, so join through the seeds.
                if (isBound && !services.BelongsToCluster())
                    Akka.Cluster.Cluster.Get(system).JoinSeedNodes(seeds);
            });
    }

    /// <summary>
    /// Waits until the node can serve requests. The first start requires all planned replicas, and later starts require a majority.
    /// </summary>
    public static async Task WaitForActorDistAsync(this IHost host, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(host);
        var replicas = host.Services.GetRequiredService<IReplicas>();
        while (replicas.View.WaitingFor is not null)
            await Task.Delay(Glance, cancellation);
    }

    private static Config ConfigOf(IServiceProvider services) => services.GetRequiredService<EmbeddedConfig>().Root;

    /// <summary>Returns the node's identity, which is final only after the storage has been opened.</summary>
    private static NodeIdentity IdentityOf(IServiceProvider services) => services.GetRequiredService<NodeDisk>().Directory.Identity;

    private static void WarnOfMistakes(ActorSystem system, EmbeddedConfig config)
    {
        foreach (var path in config.Unknown)
            system.Log.Warning("The setting {0} does not exist and is ignored. Check its spelling", path);
        if (!Akka.Cluster.Cluster.Get(system).SelectsByRole())
            system.Log.Warning("The role {0} was overwritten, so every member must call AddActorDist. Set roles before it", Participants.Role);
    }

    private static NodeDescription Describe(ActorSystem system, NodeIdentity self) => new(
        self.Name, Akka.Cluster.Cluster.Get(system).SelfAddress.ToString(), Http: "", Http2: "", Pbm: "", self.DiskId.ToString(), (ulong)self.Incarnation)
    {
        RegisterFormat = RegisterState.NewestFormat,
    };
}
