using System.Net;
using System.Text.Json;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using ActorDist.Node.Tests.Commands;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Node.Tests;

/// <summary>A whole node in this process, which forms a cluster of one. It has no cloud.</summary>
public sealed class RunningNode : IAsyncLifetime
{
    private readonly TemporaryDirectory _folder = new();
    private readonly CancellationTokenSource _leave = new();
    private readonly RouteRecorder _recorder = new();
    private Task<int> _process = Task.FromResult(0);

    /// <summary>A client that declines idempotency keys, unless a request has one.</summary>
    public HttpClient Http { get; } = new(new SocketsHttpHandler { AllowAutoRedirect = false, ResponseDrainTimeout = TimeSpan.Zero })
    {
        DefaultRequestHeaders = { { "Idempotency-Key", "none" } },
    };

    public IServiceProvider Services => _recorder.Routes.ServiceProvider;

    /// <summary>Completes when the node has ended.</summary>
    internal Task<int> ExitCode => _process;

    internal IReadOnlyList<string> Overrides { get; init; } = [];

    internal string? ConfigFile { get; init; }

    internal string Name { get; init; } = "n1";

    internal int Port { get; init; } = TestPorts.Next();

    /// <summary>The ports of all nodes, if the cluster has more than this one. The first bootstraps it.</summary>
    internal IReadOnlyList<int> ClusterPorts { get; init; } = [];

    /// <summary>Runs each time that the node has checked its ports, and is about to start an actor system.</summary>
    internal Action? BeforeStart { get => _recorder.BeforeStart; set => _recorder.BeforeStart = value; }

    /// <summary>Whether the latest host has started.</summary>
    internal bool HasStarted => _recorder.Lifetime.ApplicationStarted.IsCancellationRequested;

    internal int PbmPort { get; private set; }

    internal string LogFolder => _folder["log"];

    internal IEndpointRouteBuilder Routes => _recorder.Routes;

    public async ValueTask InitializeAsync()
    {
        var options = new NodeOptions
        {
            Name = Name,
            Data = _folder.Path,
            Port = Port,
            Seeds = [.. ClusterPorts.Select(port => $"127.0.0.1:{port}")],
            Http = 0,
            Http2 = 0,
            Pbm = 0,
            Replicas = Math.Max(1, ClusterPorts.Count),
            Profile = "lab",
            Overrides = Overrides,
            Config = ConfigFile,
        };
        await File.WriteAllTextAsync(_folder["bootstrap-permit"], "", _leave.Token);
        _process = NodeProcess.RunAsync(options, [_recorder], _leave.Token);
        var file = _folder["endpoints.json"];
        await Eventually.HoldsAsync(() => File.Exists(file) || _process.IsCompleted, "the node listens");
        var endpoints = JsonSerializer.Deserialize<Endpoints>(await File.ReadAllTextAsync(file, _leave.Token), JsonSerializerOptions.Web)!;
        PbmPort = IPEndPoint.Parse(endpoints.Pbm).Port;
        Http.BaseAddress = new Uri($"http://{endpoints.Http}");
        await Eventually.HoldsAsync(async () => (await Http.GetAsync("/ready", _leave.Token)).IsSuccessStatusCode, "the node is ready");
    }

    /// <summary>Runs a pbm command, and returns its first response. The key stands for the one that pbm generates.</summary>
    public async Task<JsonElement> PbmAsync(string line, bool isForTerminal = false, string? key = null)
    {
        using var client = await StartPbmAsync(line, isForTerminal, key);
        return (await client.ReadAsync())!.Value;
    }

    internal async Task<RawClient> StartPbmAsync(string line, bool isForTerminal = false, string? key = null)
    {
        var client = await RawClient.GreetAsync(PbmPort);
        var words = line.Split(' ');
        await client.SendAsync(JsonSerializer.Serialize(new { type = "run", id = 1, words, terminal = isForTerminal, key }));
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _leave.CancelAsync();
        await _process;
        _leave.Dispose();
        _folder.Dispose();
    }

    private sealed class RouteRecorder : Capability
    {
        public IEndpointRouteBuilder Routes { get; private set; } = null!;

        public IHostApplicationLifetime Lifetime { get; private set; } = null!;

        public Action? BeforeStart { get; set; }

        public override void AddServices(IServiceCollection services, NodeFoundation node) => BeforeStart?.Invoke();

        public override void MapRoutes(IEndpointRouteBuilder routes)
        {
            Lifetime = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>();
            Routes = routes;
        }
    }
}

/// <summary>The tests that share a <see cref="RunningNode"/>. They run alone, because a node's metrics cover the whole process.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class OnRunningNode : ICollectionFixture<RunningNode>;
