using System.Net;
using ActorDist.Harness.Processes;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The dashboards of a node and of a local cluster that have a token.</summary>
[FullTier]
public sealed class PageTokenSpec : IAsyncDisposable
{
    private const string Token = "a-token-for-the-dashboard-test";

    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-page-token-").FullName);

    [Fact]
    public async Task The_pages_of_a_node_work_between_signing_in_and_out_and_through_its_restart()
    {
        await using var browser = await Browser.StartAsync();
        _home.Save(RealCluster.Of(1, settings: [$"actordist.http.token={Token}"]));
        await new ClusterControl(_home).StartAsync("n1", new Progress<string>(), TestContext.Current.CancellationToken);

        var page = await browser.OpenAsync(_home.Nodes[0].Spec.Http);
        await AssertSignedOutAsync(page);
        await SignInAsync(page, "wrong");
        await page.Locator("#token-error:has-text('rejected this token')").WaitForAsync();
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, TestContext.Current.CancellationToken));
        await Browser.PictureAsync(page, "sign-in");
        await SignInAsync(page, $" {Token} ");

        await Browser.ShowsAsync(page, "events arrive", "() => document.querySelector('#timeline tbody tr')");
        await page.ReloadAsync();
        await DemonstrationChecks.RunAsync(page);
        await page.GotoAsync($"{_home.Nodes[0].Spec.Http}document?name=note");
        await Browser.ShowsAsync(page, "a document opens", "() => !document.getElementById('text').readOnly");
        await page.FillAsync("#text", "private words");
        await page.Locator("#kept[data-state=kept]").WaitForAsync();
        await page.ClickAsync("#account");
        await AssertSignedOutAsync(page);
        Assert.Empty(await page.InputValueAsync("#text"));
        await page.GoBackAsync();
        await AssertSignedOutAsync(page);

        await SignInAsync(page, Token);
        await page.GotoAsync($"{_home.Nodes[0].Spec.Http}#key/register/diary");
        await page.Locator("[data-type=register] #key-write:enabled").WaitForAsync();
        await page.FillAsync("#key-value", "private words");
        await page.ClickAsync("#key-write");
        await page.Locator("#key-results [data-outcome=done]").WaitForAsync();
        await CheckOutageAsync(page);
        await page.ClickAsync("#account");
        await AssertSignedOutAsync(page);
        Assert.DoesNotMatch("private words|diary", page.Url + await page.ContentAsync());
    }

    [Fact]
    public async Task A_local_cluster_starts_with_a_token_and_its_dashboard_requires_it()
    {
        await using var browser = await Browser.StartAsync();
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal) { ["ACTORDIST_TOKEN"] = Token };
        var up = await Script.RunAsync("scripts/cluster.sh", _home.Folder, environment, "up", "1", "--free-ports");
        Assert.True(up.ExitCode == 0, $"{up}");
        var status = await Script.RunAsync("scripts/cluster.sh", _home.Folder, "status");
        Assert.Contains("Set ACTORDIST_TOKEN", $"{status}", StringComparison.Ordinal);
        var dashboard = new ClusterHome(_home.Folder).Dashboard!.Http;
        using var stranger = new HttpClient { BaseAddress = dashboard };
        string[] routes = ["lab/history", "lab/servers", "lab/cloud", "cluster/overview", "v1/registers", "stage/nodes/n1/http/metrics"];
        foreach (var route in routes)
        {
            using var reply = await stranger.GetAsync(route, TestContext.Current.CancellationToken);
            Assert.True(reply.StatusCode == HttpStatusCode.Unauthorized, $"{route}: {reply.StatusCode}");
        }

        var page = await browser.OpenAsync(dashboard);
        await SignInAsync(page, Token);

        await Browser.ShowsAsync(page, "the node is drawn", "() => document.querySelector('.card[data-node=n1]')");
        await page.ClickAsync("#fault-traffic");
        await Browser.ShowsAsync(page, "the lab's traffic is audited", "() => document.querySelector('#audit b.held')");
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(new ClusterHome(_home.Folder)).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    private static async Task SignInAsync(IPage page, string token)
    {
        await page.FillAsync("#token", token);
        await page.PressAsync("#token", "Enter");
        if (token.Contains(Token, StringComparison.Ordinal))
            await page.Locator("#account:text-is('Sign out')").WaitForAsync();
    }

    private static async Task AssertSignedOutAsync(IPage page)
    {
        await page.Locator("#sign-in").WaitForAsync();
        Assert.Equal(1, await page.Locator("body > :visible").CountAsync());
        Assert.Empty(await page.InnerTextAsync("#token-error"));
        Assert.Equal(0, await page.Locator("#timeline tbody tr, #nodes tbody tr").CountAsync());
        Assert.Equal(0, await page.EvaluateAsync<int>("() => sessionStorage.length"));
    }

    /// <summary>The cluster has one node, so the page cannot fail over.</summary>
    private async Task CheckOutageAsync(IPage page)
    {
        const string Headline = ":has-text('Not up to date: n1 does not answer')";
        await _home.Nodes[0].KillAsync(TestContext.Current.CancellationToken);
        await page.Locator($"#caption{Headline}").WaitForAsync();
        await page.ClickAsync("#layers :text-is('Shards')");
        await page.Locator("#story :text('Health is unknown')").WaitForAsync();
        Assert.Equal("The state of the replicas is unknown", await page.TextContentAsync("#replicas"));
        await Browser.PictureAsync(page, "lost-node");
        await Browser.ViewAsync(page, "autoscaling");
        await page.Locator($"#outage{Headline}").WaitForAsync();
        await page.Locator("#groups-note:has-text('unknown')").WaitForAsync();
        await Browser.PictureAsync(page, "lost-node-groups");

        await new ClusterControl(_home).StartAsync("n1", new Progress<string>(), TestContext.Current.CancellationToken);
        await page.Locator("#connection[data-state=here]").WaitForAsync();
        await page.Locator("#outage").WaitForAsync(new() { State = WaitForSelectorState.Hidden });
    }
}
