using System.Collections.Concurrent;
using ActorDist.Cluster.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Event;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

/// <summary>Up to four Akka.NET applications that form a cluster in the test process. Application 0 is the first seed.</summary>
internal sealed class Applications : IAsyncDisposable
{
    private const string Fast = """
        akka { loggers = ["ActorDist.Cluster.Tests.Hosting.Applications+Logger, ActorDist.Cluster.Tests"], loglevel = WARNING }
        akka.stdout-loglevel = OFF
        akka.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, periodic-tasks-initial-delay = 100ms }
        akka.remote.retry-gate-closed-for = 200ms
        """;

    private readonly TemporaryDirectory _data = new();
    private readonly int[] _ports = FreePorts(4);
    private readonly List<IHost> _running = [];

    public static int[] FreePorts(int count) => [.. Enumerable.Range(0, count).Select(_ => TestPorts.Next())];

    public static Akka.Cluster.Cluster ClusterOf(IHost host) => Akka.Cluster.Cluster.Get(host.Services.GetRequiredService<ActorSystem>());

    public static ConcurrentQueue<string> WarningsOf(IHost host) => host.Services.GetRequiredService<ConcurrentQueue<string>>();

    public string FolderOf(int number) => _data[$"n{number}"];

    /// <summary>Starts an application, with ActorDist unless <paramref name="replicas"/> is 0. The HOCON is added last.</summary>
    public async Task<IHost> StartAsync(int number, int replicas, string hocon = "")
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton(new ConcurrentQueue<string>());
        if (replicas > 0)
            builder.Services.AddActorDist($"n{number}", FolderOf(number), replicas);
        builder.Services.AddAkka("shop", (akka, services) =>
        {
            akka.WithRemoting("127.0.0.1", _ports[number])
                .WithClustering(new ClusterOptions { SeedNodes = [$"akka.tcp://shop@127.0.0.1:{_ports[0]}"], Roles = ["web"] });
            if (replicas > 0)
                akka.AddActorDist(services);
            akka.AddHocon($"{Fast}\n{TestProfile.NoResolver}\n{hocon}", HoconAddMode.Prepend);
        });
        var host = builder.Build();
        _running.Add(host);
        await host.StartAsync(TestContext.Current.CancellationToken);
        return host;
    }

    public Task StopAsync(IHost host)
    {
        _running.Remove(host);
        return EndAsync(host);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_running.Select(EndAsync));
        _data.Dispose();
    }

    private static async Task EndAsync(IHost host)
    {
        await host.StopAsync(CancellationToken.None);
        host.Dispose();
    }

    internal sealed class Logger : ReceiveActor
    {
        public Logger()
        {
            var services = Context.System.Settings.Setup.Get<Akka.DependencyInjection.DependencyResolverSetup>().Value.DependencyResolver;
            var warnings = services.GetService<ConcurrentQueue<string>>()!;
            Receive<InitializeLogger>(_ => Sender.Tell(new LoggerInitialized()));
            Receive<LogEvent>(entry => warnings.Enqueue(entry.ToString()));
        }
    }
}
