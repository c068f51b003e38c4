using System.Collections.Concurrent;
using ActorDist.Dashboard;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Testing;

/// <summary>A member of an ordinary Akka.NET application. The role "worker" hosts two regions and a singleton. Others have proxies.</summary>
internal sealed class ShopMember(WebApplication app) : IAsyncDisposable
{
    public const int ShardsPerRegion = 6;

    /// <summary>The contents of the messages on which <see cref="StartRestartLoop"/> fails.</summary>
    public const string Secret = "card 4111";

    public static readonly string[] Regions = ["cart", "order line"];

    private static readonly string Settings = $$"""
        {{TestProfile.NoResolver}}
        akka.coordinated-shutdown.run-by-actor-system-terminate = off
        akka.stdout-loglevel = off
        akka.cluster {
          gossip-interval = 100ms
          leader-actions-interval = 100ms
          failure-detector.acceptable-heartbeat-pause = 60s
          sharding { guardian-name = shards, rebalance-interval = 500ms, retry-interval = 200ms }
        }
        """;

    public ActorSystem System { get; } = app.Services.GetRequiredService<ActorSystem>();

    public AkkaCluster Cluster => AkkaCluster.Get(System);

    public string Name => $"127.0.0.1:{((ExtendedActorSystem)System).Provider.DefaultAddress.Port}";

    public Uri Url => new(app.Urls.Single());

    public static async Task<ShopMember> StartAsync(
        string role, ShopMember? seed, ClusterDashboardOptions? dashboard, Action<WebApplication>? map = null,
        string environment = "Development", bool awaitsUp = true)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { EnvironmentName = environment });
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRouting().AddAuthorization().AddAuthentication().AddCookie();
        builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(Path.Combine(AppContext.BaseDirectory, "keys")));
        builder.Services.AddAkka("shop", akka =>
        {
            akka.AddHocon(Settings, HoconAddMode.Prepend).ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
                .WithRemoting("127.0.0.1", 0).WithClustering(new ClusterOptions { Roles = [role], SplitBrainResolver = null });
            if (dashboard is not null)
                akka.AddClusterDashboard(dashboard);
            var workers = new ClusterSingletonOptions { Role = "worker" };
            if (role is "worker")
                akka.WithSingleton<Echo>("billing", Props.Create<Echo>(), workers);
            else
                akka.WithSingletonProxy<Echo>("billing", workers);
            akka.WithActors(async (system, _) =>
            {
                var sharding = ClusterSharding.Get(system);
                var settings = ClusterShardingSettings.Create(system).WithRole("worker");
                foreach (var region in Regions)
                    await sharding.StartAsync(region, Props.Create<Echo>(), settings, new ShardPerEntity());
            });
        });
        var app = builder.Build();
        map?.Invoke(app);
        await app.StartAsync(TestContext.Current.CancellationToken);
        var member = new ShopMember(app);
        member.Cluster.Join((seed ?? member).Cluster.SelfAddress);
        if (awaitsUp)
            await Eventually.HoldsAsync(() => member.Cluster.SelfMember.Status == Akka.Cluster.MemberStatus.Up);
        return member;
    }

    /// <summary>Starts one entity in every shard.</summary>
    public Task StartEntitiesAsync() => Task.WhenAll(Regions.SelectMany(region => Enumerable.Range(0, ShardsPerRegion).Select(id =>
        ClusterSharding.Get(System).ShardRegion(region).Ask<string>($"{id}", Eventually.Patience, TestContext.Current.CancellationToken))));

    /// <summary>Sends each entity a message without waiting, because a hand-off may lose it.</summary>
    public void PokeEntities()
    {
        foreach (var region in Regions)
        {
            for (var id = 0; id < ShardsPerRegion; id++)
                ClusterSharding.Get(System).ShardRegion(region).Tell($"{id}");
        }
    }

    /// <summary>Starts /user/job, which fails five times a second until it is stopped.</summary>
    public IActorRef StartRestartLoop() => System.ActorOf(Props.Create<FailingJob>(), "job");

    /// <summary>Collects warnings, errors and dead letters from now on.</summary>
    public ConcurrentQueue<string> RecordComplaints()
    {
        var complaints = new ConcurrentQueue<string>();
        var recorder = System.ActorOf(Props.Create(() => new Recorder(complaints)));
        foreach (var type in new[] { typeof(Warning), typeof(Error), typeof(DeadLetter) })
            System.EventStream.Subscribe(recorder, type);
        return complaints;
    }

    /// <summary>Stops without leaving the cluster.</summary>
    public async ValueTask DisposeAsync()
    {
        await System.Terminate();
        await app.DisposeAsync();
    }

    private sealed class Echo : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(message);
    }

    private sealed class FailingJob : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart() => Timers.StartSingleTimer(Secret, Secret, TimeSpan.FromMilliseconds(200));

        protected override void OnReceive(object message) => throw new IOException("The database is <b>offline</b>.");
    }

    private sealed class Recorder(ConcurrentQueue<string> messages) : UntypedActor
    {
        protected override void OnReceive(object message) => messages.Enqueue($"{message}");
    }

    private sealed class ShardPerEntity : IMessageExtractor
    {
        public string? EntityId(object message) => message as string;

        public object EntityMessage(object message) => message;

        public string? ShardId(object message) => message as string;

        public string ShardId(string entityId, object? messageHint = null) => entityId;
    }
}
