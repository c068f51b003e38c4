using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net;
using System.Text.RegularExpressions;
using ActorDist.Dashboard;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;
using Xunit;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Pbm.Tests;

/// <summary>An application's problems, as its logger, its Prometheus endpoint and its health check show them.</summary>
[Slow]
public sealed class ApplicationTelemetrySpec : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task A_problem_reaches_the_logger_Prometheus_and_the_health_check_until_it_ends()
    {
        await using var app = await StartAsync();
        var system = app.Services.GetRequiredService<ActorSystem>();
        Assert.Equal("Unhealthy", await GetAsync("health", HttpStatusCode.ServiceUnavailable));
        await AkkaCluster.Get(system).JoinAsync(AkkaCluster.Get(system).SelfAddress, Cancel);
        var carts = app.Services.GetRequiredService<ActorRegistry>().Get<Cart>();
        await Task.WhenAll(Enumerable.Range(0, 6).Select(id => carts.Ask<int>(id, Eventually.Patience, Cancel)));
        await ExportsAsync(
            """actordist_problems{actordist_check="restarts"} 0""",
            """actordist_cluster_members{actordist_member_status="up"} 1""",
            "actordist_cluster_unreachable{} 0",
            """actordist_shards_hosted{actordist_region="cart"} 2""",
            """actordist_entities{actordist_region="cart"} 6""");
        Assert.Equal("Healthy", await GetAsync("health"));

        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var busy = system.ActorOf(Props.Create<Cart>());
        for (var i = 0; i < 8; i++)
            busy.Tell(release.Task);
        system.ActorSelection("/user/misspelt").Tell(Guid.Empty);
        system.ActorOf(Props.Create<Unstartable>(), "ledger");

        await ExportsAsync(
            """actordist_problems{actordist_check="restarts"} 1""",
            """actordist_restarts_total{error_type="IOException"} 1""",
            """actordist_dead_letters_total{actordist_message_type="Guid"} 1""",
            """actordist_mailbox_longest{actordist_actor_type="Cart"} 7""");
        Assert.Equal("Degraded", await GetAsync("health"));
        var report = await app.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel);
        Assert.StartsWith("restarts: /user/ledger: ", report.Entries["actordist"].Description, StringComparison.Ordinal);

        release.SetResult();
        system.ActorOf(Props.Create<Cart>(), "ledger");

        await ExportsAsync(
            """actordist_problems{actordist_check="restarts"} 0""", """actordist_mailbox_longest{actordist_actor_type="Cart"} 0""");
        Assert.Equal("Healthy", await GetAsync("health"));
        await Eventually.HoldsAsync(() => Logged().Length >= 2);
        Assert.Collection(
            Logged(),
            line => Assert.Matches(@"^Warning Problem started \(restarts\): /user/ledger: .*IOException: offline\. Fix the cause", line),
            line => Assert.StartsWith("Information Problem ended (restarts): /user/ledger: ", line, StringComparison.Ordinal));

        string[] Logged() => [.. _lines.Where(line => line.Contains("(restarts)", StringComparison.Ordinal))];
    }

    [Fact]
    public async Task A_downed_member_is_unhealthy_while_it_shuts_down()
    {
        await using var app = await StartAsync();
        var system = app.Services.GetRequiredService<ActorSystem>();
        var cluster = AkkaCluster.Get(system);
        await cluster.JoinAsync(cluster.SelfAddress, Cancel);
        var draining = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var drained = new TaskCompletionSource<Akka.Done>(TaskCreationOptions.RunContinuationsAsynchronously);
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseServiceRequestsDone, "drain", () =>
        {
            draining.SetResult();
            return drained.Task;
        });
        var checks = app.Services.GetRequiredService<HealthCheckService>();

        cluster.Down(cluster.SelfAddress);
        await draining.Task.WaitAsync(Eventually.Patience, Cancel);

        Assert.Equal(HealthStatus.Unhealthy, (await checks.CheckHealthAsync(Cancel)).Status);
        drained.SetResult(Akka.Done.Instance);
    }

    [Fact]
    public async Task The_health_check_fails_with_the_chosen_status_if_nothing_searches_for_problems()
    {
        var services = new ServiceCollection().AddLogging();
        services.AddHealthChecks().AddClusterProblems(HealthStatus.Unhealthy);
        await using var provider = services.BuildServiceProvider();

        var report = await provider.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel);

        Assert.Equal(HealthStatus.Unhealthy, report.Status);
        Assert.Contains("Call AddClusterDashboard", report.Entries["actordist"].Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_system_without_services_writes_its_problems_to_Akkas_log()
    {
        using var system = ActorSystem.Create("plain", """
            akka { actor.provider = cluster, loggers = [], stdout-loglevel = off, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            """);
        system.EventStream.Subscribe(system.ActorOf(Props.Create(() => new Recorder(_lines))), typeof(Akka.Event.Warning));
        await ClusterDashboard.StartAsync(system, new() { PbmEnabled = false });

        system.ActorOf(Props.Create<Unstartable>(), "ledger");

        await Eventually.HoldsAsync(() => _lines.Any(line => line.Contains("started (restarts): /user/ledger", StringComparison.Ordinal)));
    }

    ILogger ILoggerProvider.CreateLogger(string categoryName) =>
        categoryName is "ActorDist.Problems" ? this : Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(LogLevel level, EventId id, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        _lines.Enqueue($"{level} {formatter(state, exception)}");

    private async Task<WebApplication> StartAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Logging.AddProvider(this);
        builder.Services.AddRouting().AddAkka("shop", akka => akka
            .AddHocon("akka { loglevel = off, stdout-loglevel = off, cluster.sharding.retry-interval = 200ms }", HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", 0)
            .WithClustering()
            .WithShardRegion<Cart>(
                "cart", _ => Props.Create<Cart>(), new TwoShards(), new ShardOptions { StateStoreMode = StateStoreMode.DData })
            .AddClusterDashboard(new() { PbmEnabled = false }));
        builder.Services.AddHealthChecks().AddClusterProblems();
        builder.Services.AddOpenTelemetry().WithMetrics(metrics => metrics.AddMeter("ActorDist.*").AddPrometheusExporter());

        // Other tests run members in this process, and OpenTelemetry listens to the meters of all of them.
        builder.Services.ConfigureOpenTelemetryMeterProvider((services, metrics) =>
        {
            var own = services.GetRequiredService<IMeterFactory>();
            metrics.AddView(instrument => ReferenceEquals(instrument.Meter.Scope, own) ? null : MetricStreamConfiguration.Drop);
        });
        var app = builder.Build();
        app.MapPrometheusScrapingEndpoint();
        app.MapHealthChecks("/health");
        await app.StartAsync(Cancel);
        _http.BaseAddress = new Uri(app.Urls.Single());
        return app;
    }

    private async Task<string> GetAsync(string path, HttpStatusCode expected = HttpStatusCode.OK)
    {
        using var response = await _http.GetAsync(path, Cancel);
        Assert.Equal(expected, response.StatusCode);
        return await response.Content.ReadAsStringAsync(Cancel);
    }

    /// <summary>Compares the samples without their scope labels and timestamps.</summary>
    private async Task ExportsAsync(params string[] samples)
    {
        string[] exported = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                var text = Regex.Replace(
                    await GetAsync("metrics"), @"otel_scope_\w+=""[^""]*"",?", "", RegexOptions.None, Eventually.Patience);
                exported = [.. text.Split('\n').Select(line => string.Join(' ', line.Split(' ').Take(2)))];
                return samples.All(exported.Contains);
            },
            () => $"{string.Join('\n', samples.Except(exported, StringComparer.Ordinal))}\nin:\n{string.Join('\n', exported)}");
    }

    private sealed class Cart : ReceiveActor
    {
        public Cart()
        {
            Receive<int>(id => Sender.Tell(id));
            ReceiveAsync<Task>(task => task);
        }
    }

    private sealed class Unstartable : ReceiveActor
    {
        protected override void PreStart() => throw new IOException("offline");
    }

    private sealed class Recorder(ConcurrentQueue<string> lines) : UntypedActor
    {
        protected override void OnReceive(object message) => lines.Enqueue($"{message}");
    }

    private sealed class TwoShards : IMessageExtractor
    {
        public string EntityId(object message) => $"{message}";

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => ShardId(EntityId(message));

        public string ShardId(string entityId, object? messageHint = null) => entityId is "0" ? "first" : "second";
    }
}
