using System.Text.Json;
using ActorDist.Cluster.Hosting;
using ActorDist.Faults;
using ActorDist.Node;
using ActorDist.Node.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Coordination.App;

/// <summary>An application with a leased singleton and leased shards, which all write to the test's database.</summary>
public sealed record LeasedApp
{
    private const string Hocon = """
        akka.loglevel = WARNING
        akka.cluster.down-removal-margin = 1s
        akka.cluster.sharding { rebalance-interval = 1h, retry-interval = 5s }
        """;

    public string Name { get; init; } = "";

    public string Folder { get; init; } = "";

    public int Port { get; init; }

    public int DatabasePort { get; init; }

    public string[] Seeds { get; init; } = [];

    /// <summary>The nodes of a separate ActorDist cluster. Without any, the locks are embedded.</summary>
    public Uri[] LockNodes { get; init; } = [];

    public int Shards { get; init; } = 12;

    public int LeaseSeconds { get; init; } = 10;

    /// <summary>Whether lease-majority downs members. Otherwise the test does.</summary>
    public bool HasResolver { get; init; }

    public bool IsBroken { get; init; }

    /// <summary>Takes this record as JSON, or the options of an ActorDist node.</summary>
    public static Task Main(string[] args) => args is [var json]
        ? JsonSerializer.Deserialize<LeasedApp>(json)!.RunAsync()
        : NodeCommand.InvokeAsync(NodeCommand.Create(NodeProcess.RunAsync), args);

    private async Task RunAsync()
    {
        using var database = new DatabaseClient(Name, DatabasePort);
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        if (LockNodes is [])
            builder.Services.AddActorDist(Name, Path.Combine(Folder, "data"));
        builder.Services.AddAkka("app", (akka, services) => Configure(akka, services, database));
        using var host = builder.Build();
        await host.StartAsync();
        if (LockNodes is [])
            await host.WaitForActorDistAsync();
        var cluster = Akka.Cluster.Cluster.Get(host.Services.GetRequiredService<ActorSystem>());
        var region = await ActorRegistry.For(cluster.System).GetAsync<Writer>();

        while (!await IsRegisteredAsync(region))
            await Task.Delay(200);
        database.Send("ready");
        await await Task.WhenAny(host.WaitForShutdownAsync(), ObeyAsync());

        async Task ObeyAsync()
        {
            while (await database.ReadAsync() is { } line)
            {
                if (line.Split('|') is ["down", var address])
                    cluster.Down(Address.Parse(address));
                else
                    region.Tell(line);
            }
        }
    }

    /// <summary>Only a region that has registered with the coordinator gets shards.</summary>
    private static async Task<bool> IsRegisteredAsync(IActorRef region)
    {
        var reply = region.Ask<CurrentRegions>(GetCurrentRegions.Instance, TimeSpan.FromSeconds(5));
        return (await Task.WhenAny(reply)).IsCompletedSuccessfully && (await reply).Regions.Count > 0;
    }

    private void Configure(AkkaConfigurationBuilder akka, IServiceProvider services, DatabaseClient database)
    {
        LeaseOption lease = LockNodes is [] ? new EmbeddedLeaseOption() : new ActorDistLeaseOption { Nodes = LockNodes };
        lease.HeartbeatTimeout = TimeSpan.FromSeconds(LeaseSeconds);
        akka.WithActorDistLease(lease)
            .WithRemoting("127.0.0.1", Port)
            .AddFaults()
            .WithClustering(new ClusterOptions { SeedNodes = Seeds, SplitBrainResolver = new LeaseMajorityOption { LeaseImplementation = lease } })
            .WithSingleton<LeasedApp>(
                "billing", Props.Create(() => new Writer("singleton", database)), new ClusterSingletonOptions { LeaseImplementation = lease })
            .WithShardRegion<Writer>(
                "cart", id => Props.Create(() => new Writer(id, database)), new Extractor(),
                new ShardOptions { LeaseImplementation = lease, StateStoreMode = StateStoreMode.DData, ShouldPassivateIdleEntities = false })
            // If two nodes dial each other at once, Akka can leave one connection unread.
            .AddHocon("akka.remote.use-passive-connections = off", HoconAddMode.Prepend)
            .AddHocon(Hocon, HoconAddMode.Prepend);
        if (LockNodes is [])
            akka.AddActorDist(services);
        if (!HasResolver)
            akka.AddHocon("akka.cluster.downing-provider-class = \"\"", HoconAddMode.Prepend);
        if (IsBroken)
            akka.AddHocon($"{lease.ConfigPath}.lease-class = \"{typeof(UncoordinatedLease).AssemblyQualifiedName}\"", HoconAddMode.Prepend);
    }

    /// <summary>One entity per shard. The shard ID has characters that actor paths and URLs escape.</summary>
    private sealed class Extractor : IMessageExtractor
    {
        public string? EntityId(object message) => message as string;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => $"eu/ü {message}";

        public string ShardId(string entityId, object? messageHint = null) => $"eu/ü {entityId}";
    }
}
