using System.Net;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The page that <c>cluster.sh up</c> serves, compared with the processes and with the nodes' own shard lists.</summary>
[FullTier]
public sealed partial class LocalDashboardSpec : IAsyncDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-dashboard-").FullName;
    private IPage _page = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ClusterHome Home => new(_home);

    [Fact]
    public async Task Should_show_an_earlier_kill_and_control_the_cluster()
    {
        await using var browser = await Browser.StartAsync();
        await UpAsync(3);
        await OpenAsync(browser, Home.Dashboard!.Http);
        await _page.ClickAsync("#fault-traffic");
        await ShowsAsync("#audit b.held");
        var before = await BalancedAsync();
        var timeout = TimeSpan.FromMinutes(1);
        var victim = (await Home.Nodes[0].Client.SubmitAsync(new ScalingRequest("order-1", "web", 2), timeout, Cancellation)).Owner!;
        string[] lost = [.. before.Where(home => string.Equals(home.Value, victim, StringComparison.Ordinal)).Select(home => home.Key)];
        await _page.CloseAsync();

        await RunAsync("kill", victim);
        await OpenAsync(browser, Home.Running[0].Spec.Http);
        await ShowsAsync($".card[data-node={victim}][data-state=gone]:has-text('{lost.Length} shards moved away')");
        await BalancedAsync();
        Assert.Equal(0, await _page.Locator("#fault-start, #fault-add, #fault-traffic").CountAsync());
        await _page.CloseAsync();

        await OpenAsync(browser, new Uri(Home.Dashboard!.Http, "#cluster/order-1"));
        await BalancedAsync();
        var survivor = Home.Running[0].Client;
        await ShowsAsync($"#owners:has-text('{victim} → orphaned → {await survivor.OwnerAsync("order-1", timeout, Cancellation)}')");
        await ShowsAsync($".card[data-node={(await survivor.MembersAsync(Cancellation)).OldestName}] .coordinator");
        await ShowsAsync($"#throughput .marks :text('{victim} killed')");
        Assert.Empty(lost.Except(await ShardsAsync(".moved"), StringComparer.Ordinal));
        await Assertions.Expect(_page.Locator("#rewind")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));
        await Browser.PictureAsync(_page, "local-killed");

        await _page.ClickAsync("#steps [data-kind=killed] button");
        await ShowsAsync($"[data-time=past] .card[data-node={victim}][data-state=dead]");
        Assert.Equivalent(lost, await ShardsAsync(".orphan"), strict: true);

        await UseButtonsAsync(victim);
        await _page.ClickAsync("#fault-traffic");
        await ShowsAsync("#audit :text('Final audit: held')");
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of 50", complaint));
    }

    [Fact]
    public async Task The_page_lists_the_serving_processes_and_repair_brings_them_back()
    {
        await using var browser = await Browser.StartAsync();
        await using var user = new Launcher.Presenter();
        await user.TypeAsync(Launcher.Presenter.Up("1 --real-servers"));
        await user.TypeAsync("pbm autoscale submit -i order-1 -g web -c 2");
        await user.TypeAsync("cluster.sh kill n1 cloud --no-wait");
        await OpenAsync(browser, user.Home.Dashboard!.Http);

        await _page.ClickAsync("#fault-repair");

        var servers = await user.ServingAsync(2);
        await Browser.ViewAsync(_page, "autoscaling");
        foreach (var server in servers)
            await ShowsAsync($"#servers tr[data-pid='{server.Pid}']:has-text('active') td:last-child:text-matches('^[1-9]')");
        await Browser.PictureAsync(_page, "real-servers");
    }

    [Fact]
    public async Task Should_refuse_other_sites_outlive_every_node_and_end_with_down()
    {
        await UpAsync(1);
        var (dashboard, node) = (Home.Dashboard!, Home.Node("n1"));
        using var http = new HttpClient { BaseAddress = dashboard.Http };
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync("lab/nodes/n1/kill", ("Origin", "http://site.invalid")));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync("lab/nodes/n1/kill", ("Host", "site.invalid")));
        Assert.Equal(HttpStatusCode.NotFound, await PostAsync($"{node.Spec.Http}lab/nodes"));
        foreach (var wrong in (string[])["nodes/n9/kill", "nodes/n1/start", "nodes/n1/wipe", "partition?nodes=n1", "traffic?rate=0"])
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync($"lab/{wrong}"));
        Assert.Equal(NodeState.Running, node.State);

        Assert.Equal((HttpStatusCode.OK, NodeState.Ended), (await PostAsync("lab/nodes/n1/kill"), node.State));
        Assert.Contains("id=\"actions\"", await http.GetStringAsync("", Cancellation), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await PostAsync("lab/nodes/n1/start"));
        Assert.True(await node.Client.IsReadyAsync(Cancellation));

        await RunAsync("down");
        Assert.Equal((NodeState.Ended, NodeState.Ended), (dashboard.State, node.State));

        async Task<HttpStatusCode> PostAsync(string path, params (string Name, string Value)[] headers)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, path);
            foreach (var (name, value) in headers)
                request.Headers.Add(name, value);
            using var response = await http.SendAsync(request, Cancellation);
            return response.StatusCode;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(Home).KillAllAsync();
        NodeLogs.KeepAndDelete(_home);
    }

    private async Task UseButtonsAsync(string node)
    {
        await _page.ClickAsync($".card[data-node={node}]");
        await PressAsync("start", "up", NodeState.Running);
        await BalancedAsync();
        await PressAsync("pause", "paused", NodeState.Paused);
        await PressAsync("pause", "up", NodeState.Running);
        await PressAsync("partition", "unreachable", NodeState.Running);
        await ShowsAsync($"#story tr:has(th:text-is('{node}')) [data-service=registers]:has-text('fails')");
        Assert.Equal(2, await _page.Locator(".edge[data-look=cut]").CountAsync());
        await PressAsync("heal", "up", NodeState.Running);
        await _page.ClickAsync("#fault-add");
        await ShowsAsync(".card[data-node=n4][data-state=up]");
        await BalancedAsync();

        async Task PressAsync(string button, string shown, NodeState process)
        {
            await _page.ClickAsync($"#fault-{button}");
            await ShowsAsync($".card[data-node={node}][data-state={shown}]");
            await ShowsAsync("#fault-result:empty");
            Assert.Equal(process, Home.Node(node).State);
        }
    }

    /// <summary>Waits until the running nodes share all shards evenly, and the page draws each shard where it runs.</summary>
    private async Task<IReadOnlyDictionary<string, string>> BalancedAsync()
    {
        IReadOnlyDictionary<string, string>? homes = null;
        await Eventually.HoldsAsync(
            async () => (homes = ShardHomes.Of(await Home.Running[0].Client.ShardsAsync(Cancellation))) is { Count: 50 }
                && homes.Values.CountBy(node => node, StringComparer.Ordinal).Count(node => node.Value >= 50 / Home.Running.Count)
                    == Home.Running.Count
                && (await ShardsAsync(string.Join(',', homes.Select(home => $"[data-shard='{home.Key}'][data-owner={home.Value}]"))))
                    .Length == 50,
            "the page shows the balanced shards",
            TimeSpan.FromSeconds(90));
        return homes!;
    }

    private Task<string[]> ShardsAsync(string selector) =>
        _page.Locator($"#ring .shard:is({selector})").EvaluateAllAsync<string[]>("all => all.map(shard => shard.dataset.shard)");

    private Task ShowsAsync(string selector) => _page.Locator(selector).WaitForAsync(new() { State = WaitForSelectorState.Attached });

    private async Task OpenAsync(Browser browser, Uri address)
    {
        _page = await browser.OpenAsync(address);
        await _page.EmulateMediaAsync(new PageEmulateMediaOptions { ReducedMotion = ReducedMotion.Reduce });
    }

    private Task UpAsync(int nodes) =>
        RunAsync(["up", $"{nodes}", "--free-ports", .. TestProfile.Settings(Downing.OnCrash).SelectMany(each => new[] { "--set", each })]);

    private async Task RunAsync(params string[] arguments)
    {
        var result = await Script.RunAsync("scripts/cluster.sh", _home, arguments);
        Assert.True(result.ExitCode == 0, $"{result}");
    }
}
