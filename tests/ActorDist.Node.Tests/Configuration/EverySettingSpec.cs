using ActorDist.Cluster.Storage;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Serilog;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

/// <summary>Changes every setting that a node accepts, assembles the node without starting it, and looks at what Akka would get.</summary>
public sealed class EverySettingSpec : IDisposable
{
    private const string Marker = "marker";
    private const string SeedTimeout = "akka.cluster.seed-node-timeout";

    /// <summary>A setting that joins this list needs a row in the manual, or the node must honour it.</summary>
    private static readonly string[] AlwaysIgnored =
        ["akka.actor.provider", "akka.actor.serializers.akka-replicated-data", "akka.loggers"];

    private readonly TemporaryDirectory _folder = new();

    private NodeOptions Options => new() { Name = "n1", Data = _folder.Path };

    public void Dispose() => _folder.Dispose();

    [Fact]
    public Task The_first_seed_honours_all_but_the_documented_settings() => CheckAsync(Options);

    [Fact]
    public Task A_joining_node_honours_all_but_the_documented_settings() =>
        CheckAsync(Options with { Seeds = ["127.0.0.1:4054"] }, SeedTimeout);

    [Fact]
    public Task A_node_with_discovery_honours_all_but_the_documented_settings() => CheckAsync(
        Options with { Discovery = "dns:localhost", Overrides = ["actordist.takeover.hello-port=4054"] },
        SeedTimeout,
        "akka.cluster.seed-nodes");

    [Fact]
    public Task A_node_with_fault_injection_honours_all_but_the_documented_settings() =>
        CheckAsync(Options with { Profile = "lab" }, "akka.remote.dot-netty.tcp.transport-class");

    /// <summary>The node parses switches, numbers and its own texts while it is assembled, so those must stay valid.</summary>
    private static string Changed(string path, HoconValue usual)
    {
        if (usual.Values.Exists(part => part is HoconArray))
            return $"[{Marker}]";

        return HoconLayers.Quote(usual.GetString() switch
        {
            "on" => "off",
            "off" => "on",
            "127.0.0.1" => "127.0.0.2",
            [>= '0' and <= '9', ..] quantity => $"0{quantity}",
            _ when path.StartsWith("akka.", StringComparison.Ordinal) => Marker,
            var text => text,
        });
    }

    private async Task CheckAsync(NodeOptions options, params string[] alsoIgnored)
    {
        var known = new KnownSettings(HoconLayers.ReadFile(Path.Combine(HoconLayers.Shipped, "actordist.conf")));
        var all = known.All.Where(setting => !setting.Value.IsObject()).ToList();
        var given = ConfigurationFactory.ParseString(
            string.Join('\n', all.Select(setting => $"{setting.Path} = {Changed(setting.Path, setting.Value)}")));
        var startup = await NodeStartup.ReadAsync(options, TestContext.Current.CancellationToken);

        var effective = await AssembleAsync(startup, given);

        var ignored = IgnoredSettings.Find(given, effective, startup.Settings.Peers)
            .Select(setting => setting.Path)
            .ToHashSet(StringComparer.Ordinal);
        Assert.True(all.Count > 500, $"Only {all.Count} settings were found.");
        Assert.True(
            ignored.SetEquals([.. AlwaysIgnored, .. alsoIgnored]),
            $"The node warns of these settings:\n{string.Join('\n', ignored.Order(StringComparer.Ordinal))}");
        Assert.Equal(["name-n1", Marker], effective.GetStringList("akka.cluster.roles"));
    }

    private async Task<Config> AssembleAsync(NodeStartup startup, Config given)
    {
        await using var log = new LoggerConfiguration().CreateLogger();
        var failure = new NodeFailure(log);
        using var directory = DataDirectory.Open(_folder.Path, "n1");
        using var storage = NodeStorage.Open(directory.StoragePath, startup.Storage, failure.Report);
        directory.CountStart(storage);
        var resources = new NodeResources(directory, storage, failure, log) { LogLevel = startup.LogLevel };
        var settings = startup.Settings with { Config = given };
        await using var node = NodeHost.Build(
            settings, startup.Capabilities, resources, services => services.AddSingleton<IServer, NoServer>());
        return node.Services.GetRequiredService<AkkaConfigurationBuilder>().Configuration.Value;
    }

    /// <summary>Creating Kestrel's listeners would start the actor system.</summary>
    private sealed class NoServer : IServer
    {
        public IFeatureCollection Features { get; } = new FeatureCollection();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose()
        {
        }
    }
}
