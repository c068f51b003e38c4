using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>An application with fixed ports runs several times on one machine.</summary>
[FullTier]
public sealed class ApplicationPortsSpec : IAsyncDisposable
{
    private const string Program = """
        using System.Net;
        using System.Net.Sockets;
        using Akka.Actor;
        using Akka.Cluster.Hosting;
        using Akka.Hosting;
        using Akka.Management;
        using Akka.Management.Dsl;
        using Akka.Remote.Hosting;

        var builder = WebApplication.CreateBuilder(args);
        var metrics = new TcpListener(IPAddress.Loopback, builder.Configuration.GetValue<int>("MetricsPort"));
        metrics.Start();
        builder.Services.AddAkka("shop", akka => akka.WithRemoting("127.0.0.1", 0).WithClustering().WithAkkaManagement(
            new AkkaManagementOptions { HostName = "127.0.0.1", Port = 8558, BindPort = 8558 }));
        var app = builder.Build();
        app.MapGet("/commands", (ActorSystem system) => system.Settings.Config.GetInt("petabridge.cmd.port"));
        app.MapGet("/management", (ActorSystem system) => AkkaManagement.Get(system).Settings.Http.EffectiveBindPort);
        app.Run();
        metrics.Stop();
        """;

    private readonly Presenter _user = new();

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task Each_node_gets_its_own_ports_and_a_collision_names_the_remedy()
    {
        const string Management = """<ItemGroup><PackageReference Include="Akka.Management" Version="1.5.73" /></ItemGroup>""";
        using var app = await TemplateApplication.CreateAsync("web", Management);
        app.Write("Program.cs", Program);
        app.Write("appsettings.json", $$"""
            {
              "MetricsPort": {{FreePorts.Next()}},
              "Kestrel": { "Endpoints": {
                "Grpc": { "Url": "http://localhost:{{FreePorts.Next()}}", "Protocols": "Http2" },
                "Web": { "Url": "http://localhost:{{FreePorts.Next()}}" }
              } }
            }
            """);

        var collided = await _user.TryAsync("cluster.sh up 2 --free-ports --app", app.Folder);
        Assert.Equal(1, collided.ExitCode);
        Assert.Contains("{port:metrics}", collided.Error, StringComparison.Ordinal);

        var started = await _user.TypeAsync("cluster.sh up 2 --free-ports --env MetricsPort={port:metrics} --app", app.Folder);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        foreach (var node in _user.Home.Nodes.Select(node => node.Spec))
        {
            var ports = node.NamedPorts!;
            var commands = await http.GetStringAsync(new Uri(node.AppHttp!, "commands"), TestContext.Current.CancellationToken);
            Assert.Equal($"{ports["petabridge"]}", commands);
            Assert.Contains($"  metrics {ports["metrics"]}", started, StringComparison.Ordinal);
            var management = await http.GetStringAsync(new Uri(node.AppHttp!, "management"), TestContext.Current.CancellationToken);
            Assert.Equal($"{ports["management"]}", management);
        }
    }
}
