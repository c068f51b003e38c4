using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>An application that finds its cluster with Akka.Management's Cluster Bootstrap.</summary>
[FullTier]
public sealed class ClusterBootstrapSpec : IAsyncDisposable
{
    private const string Packages = """
        <ItemGroup>
          <PackageReference Include="Akka.Management" Version="1.5.73" />
          <PackageReference Include="Ceen.Httpd" Version="0.9.10" />
        </ItemGroup>
        """;

    /// <summary>
    /// Its addresses are those of a deployment, with one node per host. Akka.Management 1.5.73 cannot start the server of Ceen.Httpd
    /// 0.9.10, which this repository uses. So the program listens at the configured address itself, and serves Akka's routes there.
    /// </summary>
    private const string Program = """
        using System.Net;
        using System.Net.Sockets;
        using Akka.Cluster.Hosting;
        using Akka.Discovery.Config.Hosting;
        using Akka.Hosting;
        using Akka.Http.Dsl;
        using Akka.Management;
        using Akka.Management.Cluster.Bootstrap;
        using Akka.Management.Dsl;
        using Akka.Remote.Hosting;
        using Ceen.Httpd;

        var builder = WebApplication.CreateBuilder(args);
        var shop = new Service { Name = "shop", Endpoints = builder.Configuration["Discovery:Endpoints"]!.Split(',') };
        builder.Services.AddAkka("shop", akka => akka
            .WithRemoting("shop-0.invalid", 4711)
            .WithClustering()
            .WithAkkaManagement(setup =>
            {
                setup.Http.HostName = "shop-0.invalid";
                setup.Http.Port = 8558;
                setup.Http.BindHostName = "127.0.0.1";
            })
            .WithConfigDiscovery(discovery => discovery.Services.Add(shop))
            .WithClusterBootstrap(serviceName: "shop", autoStart: false)
            .AddHocon("akka.management.cluster.bootstrap.contact-point.probe-interval = 1s", HoconAddMode.Prepend)
            .AddStartup(async (system, registry) =>
            {
                var management = AkkaManagement.Get(system);
                var http = management.Settings.Http;
                var listener = new TcpListener(IPAddress.Parse(http.EffectiveBindHostname), http.EffectiveBindPort);
                listener.Start();
                _ = ServeAsync(listener, new ServerConfig { Router = new AkkaRouter(system, management.Routes()) });
                await ClusterBootstrap.Get(system).Start();
            }));
        builder.Build().Run();

        static async Task ServeAsync(TcpListener listener, ServerConfig config)
        {
            var server = new HttpServer.InterProcessBridge(usessl: false, config);
            while (true)
            {
                var client = await listener.AcceptSocketAsync();
                _ = Task.Run(() => server.HandleRequest(client, client.RemoteEndPoint, ""));
            }
        }
        """;

    private readonly Presenter _user = new();

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task Cluster_Bootstrap_forms_the_cluster_and_a_restarted_node_finds_it_again()
    {
        using var app = await TemplateApplication.CreateAsync("web", Packages);
        app.Write("Program.cs", Program);

        var started = await _user.TypeAsync(
            "cluster.sh up 2 --free-ports --own-join --env Discovery__Endpoints={endpoints:management} --app", app.Folder);
        Assert.Contains("2 of 2 members are up", started, StringComparison.Ordinal);
        var first = Assert.Single(_user.Home.Nodes, node => File.ReadAllText(node.ConsoleLog).Contains(
            "Initiating new cluster, self-joining", StringComparison.Ordinal));

        await _user.TypeAsync($"cluster.sh stop {first.Name} --no-wait");
        Assert.Contains("2 of 2 members are up", await _user.TypeAsync($"cluster.sh start {first.Name}"), StringComparison.Ordinal);
        Assert.Contains("to existing cluster", File.ReadAllText(first.ConsoleLog), StringComparison.Ordinal);
        Assert.Contains("Status: ok", await _user.TypeAsync("pbm cluster doctor"), StringComparison.Ordinal);
    }
}
