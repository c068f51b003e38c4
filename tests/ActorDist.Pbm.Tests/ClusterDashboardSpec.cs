using System.Net;
using System.Net.Http.Json;
using System.Security.Claims;
using ActorDist.Cluster.Commands.Palettes;
using ActorDist.Dashboard;
using ActorDist.Management.Overview;
using ActorDist.Testing.Http;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>The dashboard package in an application that has nothing else of ActorDist.</summary>
[Slow]
public sealed class ClusterDashboardSpec(ClusterDashboardSpec.Shop shop) : IClassFixture<ClusterDashboardSpec.Shop>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_member_without_the_package_shows_its_shards_and_singletons_and_logs_nothing()
    {
        var complaints = shop.Plain.RecordComplaints();

        var report = await ReportAsync(shop.Web, shop.Plain, HostsEverything);
        var (_, views) = await PbmAsync(shop.Web, "cluster", "gossip");

        Assert.Contains($"{shop.Plain.Name} | no answer", views, StringComparison.Ordinal);
        Assert.Contains($"{shop.Web.Name} | 127.0.0.1:{shop.Web.Cluster.State.Leader.Port} | ", views, StringComparison.Ordinal);
        Assert.True(report.IsIndirect);
        Assert.Equal(ShopMember.Regions, report.Regions.Order(StringComparer.Ordinal), StringComparer.Ordinal);
        Assert.Contains(new ShardReport("order line", "5", 1), report.Shards);
        Assert.Contains(new SingletonReport("/user/billing", IsRunning: true), report.Singletons);
        // Akka warns about late heartbeats if the machine is busy.
        Assert.All(complaints, complaint => Assert.Contains("heartbeat", complaint, StringComparison.OrdinalIgnoreCase));
        var own = await ReportAsync(shop.Web, shop.Web, each => each.Peers is [{ Phi: not null }]);
        Assert.Equal((false, shop.Plain.Name, 0), (own.IsIndirect, own.Peers[0].Node, own.Shards.Count));
    }

    [Fact]
    [FullTier]
    public async Task Shards_and_singletons_are_followed_when_pbm_makes_their_member_leave()
    {
        await using var first = await ShopMember.StartAsync("worker", seed: null, dashboard: null);
        await using var second = await ShopMember.StartAsync("worker", first, new() { PbmEnabled = false });
        await using var web = await ShopMember.StartAsync("web", first, new() { PbmPort = 0, AllowChanges = true }, Map);
        await ReportAsync(web, second, report => report.Singletons.Count(each => !each.IsRunning) == 3);

        Assert.Equal(0, (await PbmAsync(web, "cluster", "leave", "-a", first.Name, "--wait")).Code);
        await web.StartEntitiesAsync();

        Assert.False((await ReportAsync(web, second, HostsEverything)).IsIndirect);
        Assert.Null(ClusterDashboard.Find(second.System)!.PbmEndPoint);
    }

    [Fact]
    [FullTier]
    public async Task A_dead_member_is_not_mistaken_for_one_without_a_region()
    {
        await using var worker = await ShopMember.StartAsync("worker", seed: null, dashboard: null);
        await using var web = await ShopMember.StartAsync("web", worker, new() { PbmPort = 0 });
        await worker.System.Terminate();

        // The first query may time out. The next one meets a gated connection, and Akka answers it locally.
        for (var i = 0; i < 2; i++)
        {
            var (_, text) = await PbmAsync(web, "cluster-sharding", "list-shards", "-r", "cart");
            Assert.Contains($"{worker.Name} | no answer", text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("Count: 2 nodes", "cluster", "show")]
    [InlineData("cart\norder line", "cluster-sharding", "list-regions")]
    [InlineData("[coordinator](order line) | shards: 6 | entities: 6", "cluster-sharding", "region-stats", "-r", "order line")]
    [InlineData("| running | whole cluster", "cluster-sharding", "find-entity", "-r", "cart", "-e", "3")]
    public async Task Pbm_works_on_a_member_with_only_proxies(string expected, params string[] command)
    {
        var (code, text) = await PbmAsync(shop.Web, command);
        Assert.True(code == 0 && text.Contains(expected, StringComparison.Ordinal), text);
    }

    [Theory]
    [InlineData("AllowChanges", "cluster", "leave")]
    [InlineData("AllowChanges", "cluster", "down", "--force")]
    [InlineData("AllowChanges", "cluster", "down-unreachable")]
    [InlineData("AllowChanges", "cluster", "join", "-a", "127.0.0.1:1")]
    [InlineData("unknown palette", "system", "config")]
    [InlineData("command port is not known", "cluster", "status", "--all")]
    public async Task Pbm_rejects_changes_and_reports_what_it_cannot_show(string expected, params string[] command)
    {
        var (code, text) = await PbmAsync(shop.Web, command);
        Assert.True(code != 0 && text.Contains(expected, StringComparison.Ordinal), text);
    }

    [Theory]
    [InlineData("Development")]
    [InlineData("Production")]
    public async Task No_route_gives_a_cacheable_answer(string environment)
    {
        WebApplication? routes = null;
        await using var web = await ShopMember.StartAsync("web", seed: null, new() { PbmEnabled = false }, MapTwice, environment);
        using var http = Client(web);
        using var redirected = new HttpClient { BaseAddress = web.Url };
        using var foreign = Client(web);
        foreign.DefaultRequestHeaders.Host = "shop.example";

        foreach (var client in (HttpClient[])[http, redirected, foreign])
            await RouteWalk.AssertNotCacheableAsync(client, RouteWalk.RequestsOf(routes!));

        void MapTwice(WebApplication app)
        {
            routes = app;
            app.MapClusterDashboard("/local");
            app.MapClusterDashboard("/remote", allowRemote: true);
        }
    }

    [Fact]
    public async Task In_production_a_proxy_that_looks_local_gets_no_data()
    {
        await using var web = await ShopMember.StartAsync("web", seed: null, new() { PbmEnabled = false }, Map, "Production");
        using var http = Client(web);

        using var reply = await http.GetAsync("ops/akka/overview", Cancel);

        var own = reply.Headers.Location;
        Assert.Equal((HttpStatusCode.Redirect, "", "127.0.0.1"), (reply.StatusCode, await reply.Content.ReadAsStringAsync(Cancel), own?.Host));
        Assert.NotEqual(web.Url.Port, own!.Port);
        Assert.Contains(web.Name, await http.GetStringAsync(own, Cancel), StringComparison.Ordinal);
        using var rebound = new HttpRequestMessage(HttpMethod.Get, own) { Headers = { Host = "shop.example" } };
        using var nginx = new HttpRequestMessage(HttpMethod.Get, "ops/akka/overview") { Version = HttpVersion.Version10 };
        foreach (var request in new[] { rebound, nginx })
            Assert.Equal(HttpStatusCode.Forbidden, (await http.SendAsync(request, Cancel)).StatusCode);
    }

    [Theory]
    [InlineData("Host", "shop.example")]
    [InlineData("X-Forwarded-Proto", "https")]
    [InlineData("X-Forwarded-For", "192.0.2.1")]
    [InlineData("Forwarded", "for=192.0.2.1")]
    [InlineData("Test-Client-Address", "192.0.2.1")]
    public async Task Remote_requests_need_the_opt_in_and_authorization(string header, string value)
    {
        using var http = Client(shop.Web);
        http.DefaultRequestHeaders.Add(header, value);
        await AssertAllAsync("ops/akka", HttpStatusCode.Forbidden);
        await AssertAllAsync("secured", HttpStatusCode.Redirect);
        await http.GetStringAsync("login", Cancel);
        await AssertAllAsync("secured", HttpStatusCode.OK);

        async Task AssertAllAsync(string prefix, HttpStatusCode expected)
        {
            foreach (var file in new[] { "", "overview", "dashboard.js" })
                Assert.Equal((file, expected), (file, (await http.GetAsync($"{prefix}/{file}", Cancel)).StatusCode));
        }
    }

    [Theory]
    [InlineData("/ops/akka")]
    [InlineData("/base/ops/akka")]
    [InlineData("/base")]
    public async Task The_page_works_under_a_prefix_and_a_path_base(string path)
    {
        using var http = Client(shop.Web);
        var page = new Uri(new Uri(shop.Web.Url, path), (await http.GetAsync(path, Cancel)).Headers.Location!);
        Assert.Equal($"{path}/", page.AbsolutePath);
        Assert.Contains("src=\"dashboard.js\"", await http.GetStringAsync(page, Cancel), StringComparison.Ordinal);
        Assert.Contains(shop.Plain.Name, await http.GetStringAsync(new Uri(page, "overview"), Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mapping_the_dashboard_without_AddClusterDashboard_names_the_missing_call()
    {
        using var http = Client(shop.Plain);
        using var reply = await http.GetAsync("overview", Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, reply.StatusCode);
        Assert.Contains("AddClusterDashboard", await reply.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_hosting_pbm_takes_a_free_loopback_port_and_checks_its_token()
    {
        using var system = CreateSystem("cluster");
        system.ActorOf(Props.Empty, "petabridge.cmd");
        var dashboard = await ClusterDashboard.StartAsync(system, new() { PbmToken = "secret", Palettes = { new SystemPalette() } });

        Assert.Equal(IPAddress.Loopback, dashboard.PbmEndPoint!.Address);
        Assert.NotEqual(ClusterDashboard.Find(shop.Web.System)!.PbmEndPoint, dashboard.PbmEndPoint);
        Assert.Equal(0, (await PbmAsync(dashboard, "--token", "secret", "system", "uptime")).Code);
        Assert.Equal(3, (await PbmAsync(dashboard, "--token", "wrong", "system", "uptime")).Code);
        await Assert.ThrowsAsync<InvalidOperationException>(() => ClusterDashboard.StartAsync(system));

        using var output = new SignallingWriter("no other member");
        var tail = PbmApp.RunAsync([$"{dashboard.PbmEndPoint}", "--token", "secret", "phi", "tail"], output, TextWriter.Null, Cancel);
        await output.Seen.WaitAsync(Eventually.Patience, Cancel);
        await system.Terminate();
        Assert.NotEqual(0, await tail.WaitAsync(Eventually.Patience, Cancel));
    }

    [Theory]
    [InlineData("local", null, "WithClustering")]
    [InlineData("cluster", " ", "PbmToken is blank")]
    [InlineData("cluster", null, "PbmPort")]
    public async Task A_wrong_setting_stops_the_start(string provider, string? token, string expected)
    {
        using var system = CreateSystem(provider);
        var options = new ClusterDashboardOptions { PbmToken = token, PbmPort = shop.Web.Url.Port };
        var error = await Assert.ThrowsAsync<ConfigurationException>(() => ClusterDashboard.StartAsync(system, options));
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    private static ActorSystem CreateSystem(string provider) => ActorSystem.Create("alone", $$"""
        akka { actor.provider = {{provider}}, loglevel = off, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }
        akka.coordinated-shutdown.run-by-actor-system-terminate = off
        """);

    private static bool HostsEverything(NodeReport report) =>
        report.Shards.Sum(shard => shard.Entities) == 2 * ShopMember.ShardsPerRegion && report.Singletons.Count(each => each.IsRunning) == 3;

    private static HttpClient Client(ShopMember member) =>
        new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false }) { BaseAddress = member.Url };

    private static async Task<NodeReport> ReportAsync(ShopMember viewer, ShopMember member, Func<NodeReport, bool> condition)
    {
        using var http = Client(viewer);
        NodeReport? report = null;
        await Eventually.HoldsAsync(
            async () =>
            {
                var overview = await http.GetFromJsonAsync<Overview>("ops/akka/overview", Cancel);
                report = Array.Find(overview!.Nodes, each => string.Equals(each.Report.Node, member.Name, StringComparison.Ordinal))?.Report;
                return report is not null && condition(report);
            },
            () => System.Text.Json.JsonSerializer.Serialize(report));
        return report!;
    }

    private static Task<(int Code, string Text)> PbmAsync(ShopMember member, params string[] command) =>
        PbmAsync(ClusterDashboard.Find(member.System)!, command);

    private static async Task<(int Code, string Text)> PbmAsync(ClusterDashboard dashboard, params string[] command)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        return (await PbmApp.RunAsync([$"{dashboard.PbmEndPoint}", .. command], output, errors, Cancel), $"{output}{errors}");
    }

    private static void Map(WebApplication app)
    {
        app.Use((http, next) =>
        {
            if (IPAddress.TryParse(http.Request.Headers["Test-Client-Address"].ToString(), out var client))
                http.Connection.RemoteIpAddress = client;
            return next(http);
        });
        app.UsePathBase("/base").UseRouting().UseAuthentication().UseAuthorization();
        app.MapGet("/login", http => http.SignInAsync(new ClaimsPrincipal(new ClaimsIdentity("test"))));
        app.MapClusterDashboard("/");
        app.MapGroup("/ops").MapClusterDashboard("akka/");
        app.MapClusterDashboard("/secured", allowRemote: true).RequireAuthorization();
    }

    /// <summary>A worker without the package, and a front end with it.</summary>
    public sealed class Shop : IAsyncLifetime
    {
        internal ShopMember Plain { get; private set; } = null!;

        internal ShopMember Web { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Plain = await ShopMember.StartAsync("worker", seed: null, dashboard: null, Map);
            Web = await ShopMember.StartAsync("web", Plain, new ClusterDashboardOptions(), Map);
            await Web.StartEntitiesAsync();
        }

        public async ValueTask DisposeAsync() => await Task.WhenAll(Web.DisposeAsync().AsTask(), Plain.DisposeAsync().AsTask());
    }

    private sealed record Overview(Entry[] Nodes);

    private sealed record Entry(NodeReport Report);
}
