using System.Net;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The dashboards of a node and of a local cluster that have a token.</summary>
[FullTier]
public sealed class PageTokenSpec : IAsyncDisposable
{
    private const string Token = "a-token-for-the-dashboard-test";

    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-page-token-").FullName);

    [Fact]
    public async Task Should_ask_for_the_token_and_then_read_write_and_stream()
    {
        await using var browser = await Browser.StartAsync();
        _home.Save(RealCluster.Of(1, settings: [$"actordist.http.token={Token}"]));
        await new ClusterControl(_home).StartAsync("n1", new Progress<string>(), TestContext.Current.CancellationToken);

        var page = await browser.OpenAsync(_home.Nodes[0].Spec.Http);
        await Browser.ShowsAsync(page, "a token is requested", "() => document.getElementById('connection').textContent.includes('token')");
        foreach (var typed in (string[])["wrong", $" {Token} "])
        {
            await page.FillAsync("#token", typed);
            await page.PressAsync("#token", "Enter");
        }

        await Browser.ShowsAsync(page, "events arrive", "() => document.querySelector('#timeline tbody tr')");
        await page.ReloadAsync();
        await Browser.ViewAsync(page, "data");
        await page.ClickAsync("#work-details summary");
        await page.SelectOptionAsync("#work-do", "write");
        await page.ClickAsync("#work-submit");
        await Browser.ShowsAsync(page, "the write succeeds", "() => document.getElementById('answer-registers').dataset.outcome === 'ok'");
        await page.GotoAsync($"{_home.Nodes[0].Spec.Http}document?name=note");
        await Browser.ShowsAsync(page, "a document opens", "() => !document.getElementById('text').readOnly");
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
        foreach (var route in (string[])["lab/history", "lab/servers", "cluster/overview", "v1/registers", "stage/nodes/n1/http/metrics"])
        {
            using var reply = await stranger.GetAsync(route, TestContext.Current.CancellationToken);
            Assert.True(reply.StatusCode == HttpStatusCode.Unauthorized, $"{route}: {reply.StatusCode}");
        }

        var page = await browser.OpenAsync(dashboard);
        await Browser.ShowsAsync(page, "a token is requested", "() => document.getElementById('access').open");
        await page.FillAsync("#token", Token);
        await page.PressAsync("#token", "Enter");

        await Browser.ShowsAsync(page, "the node is drawn", "() => document.querySelector('.card[data-node=n1]')");
        await page.ClickAsync("#fault-traffic");
        await Browser.ShowsAsync(page, "the lab's traffic is audited", "() => document.querySelector('#audit b.held')");
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(new ClusterHome(_home.Folder)).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }
}
