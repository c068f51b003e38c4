using ActorDist.Dashboard;
using Microsoft.AspNetCore.Builder;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The dashboard package in a browser, on a cluster that has nothing else of ActorDist.</summary>
[FullTier]
public sealed class ApplicationDashboardSpec
{
    [Fact]
    public async Task It_shows_regions_singletons_rebalancing_and_a_lost_member()
    {
        await using var browser = await Browser.StartAsync();
        await using var plain = await ShopMember.StartAsync("worker", seed: null, dashboard: null);
        await using var web = await ShopMember.StartAsync("web", plain, new() { PbmPort = 0 }, app => app.MapClusterDashboard("/ops/akka"));
        await web.StartEntitiesAsync();
        var page = await browser.OpenAsync(new Uri(web.Url, "ops/akka"));
        await ShowsAsync("#regions", "cart: 6 shards, 6 entities");
        await ShowsAsync("#regions", "order line: 6 shards, 6 entities");
        await ShowsAsync("#singletons", $"/user/billing{plain.Name}");
        await ShowsAsync("#story", $"need AddClusterDashboard on {plain.Name}.");

        await using var added = await ShopMember.StartAsync("worker", plain, new() { PbmEnabled = false });
        await Eventually.HoldsAsync(
            async () =>
            {
                web.PokeEntities();
                return await page.Locator($"#regions [data-owner='{added.Name}']").CountAsync() == ShopMember.ShardsPerRegion;
            },
            "half of the shards on the new member");
        await ShowsAsync("#moves", $"{plain.Name}{added.Name}");
        await page.Locator($"#ring .moved[data-owner='{added.Name}']").First.WaitForAsync();
        await page.Locator($"#ring [data-node='{plain.Name}'] .coordinator").WaitForAsync();
        await ShowsAsync("#story", "3 of 3 members are up and reachable.");
        await Browser.ShowsAsync(page, "shards at rest", "() => !document.getAnimations().some(a => a.effect.target.matches('.shard'))");
        await Browser.PictureAsync(page, "application-dashboard");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, TestContext.Current.CancellationToken));

        await plain.System.Terminate();
        await ShowsAsync("#regions-note", $"Shards on {plain.Name} are missing");
        await ShowsAsync("#singletons", "/user/billingno instance found");
        Assert.NotEqual("No problems found", await page.InnerTextAsync("#problems h2"), StringComparer.Ordinal);

        await page.ClickAsync("#layers :text-is('Membership')");
        await using var stuck = await ShopMember.StartAsync("web", web, new() { PbmEnabled = false }, awaitsUp: false);
        await ShowsAsync("#layer-caption", "Not converged");
        await Eventually.HoldsAsync(() => web.Cluster.State.Unreachable.Count == 1, patience: TimeSpan.FromMinutes(3));
        await ShowsAsync("#layer-caption", $"gossip cannot reach {plain.Name}. The leader cannot move {stuck.Name} to Up");
        await page.Locator($"[data-node='{added.Name}'] .member.moved[data-member='{stuck.Name}']").WaitForAsync();
        await page.Locator($"[data-node='{plain.Name}'] .phi").WaitForAsync();
        Assert.NotEqual(Akka.Cluster.MemberStatus.Up, stuck.Cluster.SelfMember.Status);
        await Browser.PictureAsync(page, "application-membership");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, TestContext.Current.CancellationToken));
        web.Cluster.Down(web.Cluster.State.Unreachable.Single().Address);
        await page.Locator($".card[data-node='{stuck.Name}'][data-state=up] [data-converged=true]").WaitForAsync();
        await CheckRisingPhiAsync(page, added.Name);
        Assert.Empty(browser.Complaints);

        await web.DisposeAsync();
        await ShowsAsync("#connection", "Not up to date");

        Task ShowsAsync(string selector, string text) =>
            Browser.ShowsAsync(page, text, $"() => document.querySelector('{selector}').textContent.includes('{text}')");
    }

    [Fact]
    public async Task A_problem_heads_the_page_and_nothing_is_green_until_it_clears()
    {
        await using var browser = await Browser.StartAsync();
        await using var web = await ShopMember.StartAsync(
            "worker", seed: null, new() { PbmEnabled = false }, app => app.MapClusterDashboard("/"));
        var page = await browser.OpenAsync(web.Url);
        await page.Locator("#problems[data-look=good]").WaitForAsync();
        var status = page.Locator("#story p:has-text('1 of 1 members are up')");
        var green = await ColourAsync();

        var job = web.StartRestartLoop();

        var problem = await page.Locator("#problems [data-check=restarts]").InnerTextAsync();
        Assert.Contains($"/user/job on {web.Name} since ", problem, StringComparison.Ordinal);
        Assert.Contains("IOException: The database is <b>offline</b>.", problem, StringComparison.Ordinal);
        Assert.NotEqual(green, await ColourAsync(), StringComparer.Ordinal);
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, TestContext.Current.CancellationToken));

        web.System.Stop(job);

        await page.Locator("#problems[data-look=good]").WaitForAsync();
        Assert.Equal(green, await ColourAsync());
        Assert.Empty(browser.Complaints);

        Task<string> ColourAsync() => status.EvaluateAsync<string>("line => getComputedStyle(line).borderLeftColor");
    }

    [Fact]
    public async Task A_page_on_the_private_port_says_that_its_member_is_lost_and_reconnects_after_the_restart()
    {
        await using var browser = await Browser.StartAsync();
        var url = $"http://127.0.0.1:{TestPorts.Next()}";
        WebApplication? running = null;
        await using var first = await StartAsync();
        var page = await browser.OpenAsync(new Uri($"{url}/ops/akka"));
        await page.Locator("#problems[data-look=good]").WaitForAsync();
        Assert.DoesNotContain(url, page.Url, StringComparison.Ordinal);

        await running!.StopAsync(TestContext.Current.CancellationToken);

        await page.Locator($"#problems h2:has-text('Not up to date. {first.Name} does not answer')").WaitForAsync();
        Assert.Equal("The state of the members is unknown.", await page.InnerTextAsync("#story"));
        await Browser.PictureAsync(page, "application-lost");

        await using var second = await StartAsync();

        await page.Locator($"#connection:has-text('Connected to {second.Name}')").WaitForAsync();
        await page.Locator("#problems[data-look=good]").WaitForAsync();

        Task<ShopMember> StartAsync() => ShopMember.StartAsync("worker", seed: null, new() { PbmEnabled = false }, Map, "Production");

        void Map(WebApplication app)
        {
            running = app;
            app.Urls.Add(url);
            app.MapClusterDashboard("/ops/akka");
        }
    }

    /// <summary>A real phi may reach its threshold between two samples, so this replaces the members' reports from now on.</summary>
    private static async Task CheckRisingPhiAsync(IPage page, string node)
    {
        var reply = $$"""
            {
              "report": {
                "now": 0, "views": [], "phiThreshold": 8,
                "heartbeats": [{ "node": "{{node}}", "phi": 2.43, "silentMs": 3400, "isLate": true }]
              }
            }
            """;
        await page.RouteAsync("**/gossip*", route => route.FulfillAsync(new() { Body = reply }));

        var phi = page.Locator($"[data-node='{node}'] .phi:has-text('phi 2.4 of 8, silent 3.4 s')");
        var filled = await phi.EvaluateAsync<double>(
            "phi => phi.querySelector('.gauge').getAttribute('width') / phi.querySelector('.scale').getAttribute('width')");
        Assert.Equal(2.4 / 8, filled, tolerance: 0.01);
    }
}
