using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>Applications with several kinds of node, with their own way of joining, or with a mistake that prevents the start.</summary>
[FullTier]
public sealed class ApplicationShapesSpec : IAsyncDisposable
{
    /// <summary>Its one seed is the usual mistake. "Kind" makes it a ClusterClient, or leaves out the clustering.</summary>
    private const string Program = """
        using Akka.Actor;
        using Akka.Cluster.Hosting;
        using Akka.Cluster.Tools.Client;
        using Akka.Hosting;
        using Akka.Remote.Hosting;

        var builder = WebApplication.CreateBuilder(args);
        var kind = builder.Configuration["Kind"];
        if (kind is "brief")
            return;
        if (kind is "licensed")
            ArgumentNullException.ThrowIfNull(builder.Configuration["Licence"], "Licence");
        builder.Services.AddAkka("shop", akka =>
        {
            akka.WithRemoting("localhost", 4711);
            if (kind is "client")
            {
                akka.WithClusterClient<ClusterClient>([ActorPath.Parse(builder.Configuration["Contact"]!)]);
                return;
            }

            if (kind is "alone")
                return;
            akka.WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://shop@seed.invalid:4711"], Roles = ["own"] })
                .WithClusterClientReceptionist()
                .WithActors((system, _) =>
                    ClusterClientReceptionist.Get(system).RegisterService(system.ActorOf(Props.Create<Roles>(), "roles")));
        });
        var app = builder.Build();
        app.MapGet("/roles", (ActorRegistry actors) =>
            actors.Get<ClusterClient>().Ask<string>(new ClusterClient.Send("/user/roles", "?"), TimeSpan.FromSeconds(30)));
        app.Run();

        public sealed class Roles : UntypedActor
        {
            protected override void OnReceive(object message) =>
                Sender.Tell(string.Join(',', Akka.Cluster.Cluster.Get(Context.System).SelfRoles));
        }
        """;

    private const string Front = """
        var builder = WebApplication.CreateBuilder(args);
        var app = builder.Build();
        var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        app.MapGet("/shop", async () => $"{builder.Configuration["Greeting"]} {await http.GetStringAsync(args[0])}");
        app.Run();
        """;

    private const string Groups = """
        {
          "env": { "Greeting": "hello" },
          "groups": {
            "web": { "project": "Front", "member": false, "args": ["http://127.0.0.1:{n4.http}/roles"] },
            "workers": { "project": "App", "count": 2, "roles": ["worker"] },
            "client": {
              "project": "App", "member": false,
              "env": { "Kind": "client", "Contact": "akka.tcp://shop@127.0.0.1:{n2.port}/system/receptionist" }
            }
          }
        }
        """;

    private readonly Presenter _user = new();

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task Groups_run_a_web_front_end_and_a_ClusterClient_beside_the_members()
    {
        using var app = await TemplateApplication.CreateAsync("web");
        app.Write("Program.cs", Program);
        var withoutAkka = File.ReadLines(app["App.csproj"]).Where(line => !line.Contains("Akka", StringComparison.Ordinal));
        app.Write("../Front/Front.csproj", string.Join('\n', withoutAkka));
        app.Write("../Front/Program.cs", Front);
        app.Write("../actordist.json", Groups);

        var started = await _user.TypeAsync("cluster.sh up --free-ports --app", app[".."]);
        Assert.Contains("Seen from n2, n3: 2 of 2 members are up", started, StringComparison.Ordinal);
        Assert.Equal("hello worker", await ShopAsync());
        Assert.DoesNotContain("note:", await _user.TypeAsync("pbm cluster show"), StringComparison.Ordinal);
        Assert.Matches(@"n1 +\d+ +running +non-member", await _user.TypeAsync("cluster.sh status"));

        await _user.TypeAsync("cluster.sh kill n1");
        Assert.Contains("n1 is up", await _user.TypeAsync("cluster.sh start n1"), StringComparison.Ordinal);

        app.Edit("../actordist.json", "\"Front\",", "\"Front\", \"env\": { \"Greeting\": \"welcome\" },");
        var nodes = JsonNode.Parse((await _user.TryAsync("cluster.sh status --json")).Output)!["nodes"]!.AsArray();
        Assert.Equal([true, false, false, false], nodes.Select(node => (bool)node!["runsOldCode"]!));
        Assert.Contains("nodes have the current code", await _user.TypeAsync("cluster.sh restart n1"), StringComparison.Ordinal);
        Assert.Equal("welcome worker", await ShopAsync());
    }

    [Fact]
    public async Task The_dashboard_shows_a_node_that_is_no_member_and_cuts_its_link_to_a_dependency()
    {
        await using var browser = await Browser.StartAsync();
        using var cache = new TcpListener(IPAddress.Loopback, port: 0);
        cache.Start();
        using var app = await TemplateApplication.CreateAsync("web");
        app.Write("Program.cs", Program);
        app.Write("actordist.json", """
            { "groups": { "web": { "member": false, "env": { "Kind": "alone", "Cache": "{host:cache}:{port:cache}" } }, "back": {} } }
            """);
        await _user.TypeAsync($"cluster.sh up --free-ports --dependency cache={cache.LocalEndpoint} --app", app.Folder);

        var page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await Browser.ShowsAsync(page, "n1's row", "() => /n1up.*no member/.test(document.querySelector('#app-members')?.textContent)");
        await page.SelectOptionAsync("#fault-node", "n1");
        await page.ClickAsync("#more-faults summary");
        await page.SelectOptionAsync("#fault-to", "cache");
        await page.ClickAsync("#fault-cut");
        await Browser.ShowsAsync(page, "the cut", "() => document.body.innerText.includes('n1 and cache is cut; now press Heal')");

        Assert.Contains("n1 -> cache cut", await _user.TypeAsync("cluster.sh status"), StringComparison.Ordinal);
        await Browser.PictureAsync(page, "application-groups");
        Assert.Empty(browser.Complaints);
    }

    [Fact]
    public async Task A_restarted_first_seed_forms_a_second_cluster_only_if_the_application_joins_in_its_own_way()
    {
        using var app = await TemplateApplication.CreateAsync("web");
        app.Write("Program.cs", Program);

        await _user.TypeAsync("cluster.sh up 2 --free-ports --app", app.Folder);
        await _user.TypeAsync("cluster.sh stop n1 --no-wait");
        Assert.Contains("2 of 2 members are up", await _user.TypeAsync("cluster.sh start n1"), StringComparison.Ordinal);

        await _user.TypeAsync("cluster.sh up 2 --fresh --free-ports --own-join --app", app.Folder);
        await _user.TypeAsync("cluster.sh stop n1 --no-wait");
        var restarted = await _user.TypeAsync("cluster.sh start n1");
        Assert.Contains("Split brain: [n1] and [n2] are separate clusters", restarted, StringComparison.Ordinal);
        Assert.Equal(1, (await _user.TryAsync("cluster.sh up")).ExitCode);
    }

    [Fact]
    public async Task A_failed_start_names_the_cause_and_the_remedy()
    {
        using var app = await TemplateApplication.CreateAsync("web");
        app.Write("Program.cs", Program);

        await FailsAsync("--set akka.cluster.role.backend.min-nr-of-members=1", "these roles: own. Give it to more nodes with --role");
        await FailsAsync("--set akka.cluster.min-nr-of-members=3", "until 3 have joined, and 1 have. Start more nodes");
        await FailsAsync("--env Kind=alone", "does not use Akka.Cluster. Call WithClustering");
        await FailsAsync("--env Kind=brief", "ended without an error, but a node must keep running");
        await FailsAsync("--env Kind=licensed", "If a setting is missing, pass it with --env");

        async Task FailsAsync(string options, string expected)
        {
            var result = await _user.TryAsync($"cluster.sh up 1 --free-ports {options} --app", app.Folder);
            Assert.Contains(expected, result.Error, StringComparison.Ordinal);
            Assert.Equal(1, result.ExitCode);
        }
    }

    private async Task<string> ShopAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        return await http.GetStringAsync(new Uri(_user.Home.Node("n1").Spec.AppHttp!, "shop"), TestContext.Current.CancellationToken);
    }
}
