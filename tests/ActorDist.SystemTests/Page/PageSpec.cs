using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Opens the dashboard in a real browser. Kills one of the other nodes, and then the node that serves the dashboard.</summary>
[FullTier]
public sealed class PageSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const int Shards = 50;
    private const int ExpectedPerNode = Shards / 5;

    [Theory]
    [InlineData("milk", "{milk}")]
    [InlineData("milk, tea", "{\"milk, tea\"}")]
    [InlineData("12\" pizza", "{\"12\"\" pizza\"}")]
    public async Task A_set_element_is_quoted_if_it_could_be_misread(string element, string expected)
    {
        var node = Cluster.Nodes[0].Spec.Http;
        var key = $"set-{Guid.NewGuid():N}";
        var set = new Uri(node, $"v1/crdts/aw-set/{key}");
        var addition = NodeHttp.Json(new { act = "add", element });
        (await NodeHttp.SendAsync(HttpMethod.Post, set, addition, RealCluster.Deadline, Cancellation)).Demand(set);

        var copy = await NodeHttp.GetAsync<JsonObject>(
            new Uri(node, $"cluster/local-copy?type=aw-set&key={key}"), RealCluster.Deadline, Cancellation);

        Assert.Equal(expected, (string?)copy["values"]![0]!["text"]);
    }

    [Fact]
    public async Task Should_show_a_killed_node_and_fail_over_if_the_dashboards_own_node_dies()
    {
        await using var browser = await Browser.StartAsync();
        var oldest = await Cluster.OldestAsync(Cancellation);
        var (victim, own) = (Cluster.Others(oldest)[^1], Cluster.Others(oldest)[0]);
        await SendAsync(own, EveryShard);
        await Cluster.ShardHomesWithAsync([.. Cluster.Nodes], Cancellation);

        var page = await browser.OpenAsync(own.Spec.Http);
        page.Dialog += async (_, dialog) => await dialog.AcceptAsync();
        await Browser.ShowsAsync(page, "every node is up", "() => document.querySelectorAll('#nodes tr[data-state=up]').length === 5");
        await Browser.ShowsAsync(page, "every shard has an owner", $"() => {Owned} === {Shards} && {Unowned} === 0");
        await page.ClickAsync("#layers :text-is('Membership')");
        await Browser.ShowsAsync(page, "every node's view is drawn", "() => document.querySelectorAll('#ring .member').length === 25");
        await page.ClickAsync("#layers :text-is('Actors')");
        await page.ClickAsync("#entities .shards:has-text('of request') button >> nth=0");
        await Browser.ShowsAsync(page, "a shard's entities are listed", "() => document.querySelector('#entity-result li') !== null");
        await Browser.ShowsAsync(
            page, "every node has entities", "() => document.querySelectorAll('.row[data-type=ScalingRequestActor]').length === 5");
        await page.ClickAsync("#layers :text-is('Shards')");
        await page.Locator("#ring .shard").First.WaitForAsync();
        Assert.Equal(Shards, await page.Locator("#ring .shard").CountAsync());
        Assert.InRange(await CellsOfAsync(page, victim), 1, 2 * ExpectedPerNode);
        await Browser.ViewAsync(page, "events");
        await page.FillAsync("#contains", "request-answered");
        await page.ClickAsync("#timeline tr[data-kind=request-answered] button");
        await Browser.ShowsAsync(page, "the way of a request is drawn", "() => document.querySelectorAll('#spacetime circle').length >= 4");
        await ViewKeysAsync(page);
        await LookUpRegisterAsync(page, own);
        await LookUpSiblingsAsync(page, own);
        await Browser.ViewAsync(page, "autoscaling");
        await ShowGroupAsync(page, own);
        await CheckViewsAsync(page, "light");
        var dark = await browser.OpenAsync(own.Spec.Http, ColorScheme.Dark);
        await Browser.ShowsAsync(dark, "every node is up in the dark", "() => document.querySelectorAll('#nodes tr[data-state=up]').length === 5");
        await CheckViewsAsync(dark, "dark");
        await dark.CloseAsync();
        Assert.Empty(browser.Complaints);

        await Browser.ViewAsync(page, "cluster");
        await KillByButtonAsync(page, victim);
        await Browser.ShowsAsync(page, $"{victim.Name} is gone", $"() => document.querySelector('#nodes tr[data-node={victim.Name}][data-state=gone]') !== null");
        await SendAsync(own, EveryShard);
        await Browser.ShowsAsync(page, "every shard has an owner again", $"() => {Owned} === {Shards} && {Unowned} === 0");
        Assert.Equal(0, await CellsOfAsync(page, victim));
        var late = await browser.OpenAsync(own.Spec.Http);
        await late.Locator($".card[data-node={victim.Name}][data-state=gone]:has-text('shards moved away')").WaitForAsync();
        await late.CloseAsync();
        await Browser.ViewAsync(page, "events");
        foreach (var kind in (string[])["member-unreachable", "member-down", "member-removed"])
        {
            await page.FillAsync("#contains", kind);
            await Browser.ShowsAsync(page, $"{kind} of {victim.Name} is told", $"() => {Told(kind, victim.Name)}");
        }

        await KeepHintsAsync(page, own);
        await page.FillAsync("#contains", "shard-recovered");
        await Browser.ShowsAsync(page, "the move of a shard is told", $"() => {Told("shard-recovered", victim.Name)}");
        await CheckViewsAsync(page, "node-gone");
        await page.FillAsync("#contains", "");
        await PauseAndScrubAsync(page);
        // The browser logs two expected errors: a 503 from a survivor, and a failed connection to the dying node.
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_(CONNECTION_|SOCKET_NOT_CONNECTED)|status of 503", complaint));

        var killedAt = Cluster.Clock.Elapsed;
        await own.KillAsync(Cancellation);
        await Browser.ShowsAsync(page, "the page goes on with another node", "() => document.getElementById('connection').dataset.state === 'elsewhere'");
        var gap = Cluster.Clock.Elapsed - killedAt;
        Assert.DoesNotContain($"Switched to {own.Name} ", await page.Locator("#connection").TextContentAsync() ?? "", StringComparison.Ordinal);
        await page.FillAsync("#contains", "member-unreachable");
        await Browser.ShowsAsync(page, $"{own.Name} is seen unreachable by the others", $"() => {Told("member-unreachable", own.Name)}");
        await Browser.PictureAsync(page, "own-node-gone");
        TestContext.Current.TestOutputHelper?.WriteLine($"The page goes on with another node {gap.TotalMilliseconds:0} ms after the kill of its own.");
        // The browser logs the requests that failed because of the dead node. No other error is allowed.
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of 503", complaint));
    }

    [Fact]
    public async Task Should_show_a_paused_node_as_unreachable()
    {
        await using var browser = await Browser.StartAsync();
        var oldest = await Cluster.OldestAsync(Cancellation);
        var paused = Cluster.Others(oldest)[^1];
        var page = await browser.OpenAsync(oldest.Spec.Http);
        await Browser.ShowsAsync(page, "every node is up", "() => document.querySelectorAll('#nodes tr[data-state=up]').length === 5");

        await paused.PauseAsync(Cancellation);
        try
        {
            await Browser.ShowsAsync(
                page, $"{paused.Name} is unreachable", $"() => document.querySelector('#nodes tr[data-node={paused.Name}][data-state=unreachable]') !== null");
        }
        finally
        {
            await paused.KillAsync(Cancellation);
        }

        await Cluster.MembersBecomeAsync(Cluster.Others(paused), Cluster.Others(paused), Cancellation);
    }

    /// <summary>Enough requests to reach all fifty shards. The probability of missing one is below one in a million.</summary>
    private const int EveryShard = 1000;

    private const string Owned = "Number(document.querySelector('[data-region=request]').dataset.owned)";
    private const string Unowned = "Number(document.querySelector('[data-region=request]').dataset.unowned)";

    private static string Told(string kind, string name) =>
        $"[...document.querySelectorAll('#timeline tr[data-kind={kind}]')].some(row => row.textContent.includes('{name}'))";

    private async Task SendAsync(NodeProcess node, int count)
    {
        var flow = new RequestFlow([node.Client], Cluster.Clock);
        await flow.SendAsync(Cluster.NewRequests(count).ToAsyncEnumerable(), Cancellation);
        Assert.Equal(count, flow.Acknowledged.Count);
    }

    /// <summary>Ends on the Events view.</summary>
    private static async Task CheckViewsAsync(IPage page, string picture)
    {
        foreach (var view in (string[])["cluster", "data", "autoscaling", "tour", "events"])
        {
            await Browser.ViewAsync(page, view);
            Assert.Equal(($"#{view}", 1), (new Uri(page.Url).Fragment, await page.Locator("[data-view]:visible").CountAsync()));
            Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));
            await Browser.PictureAsync(page, $"{view}-{picture}");
        }
    }

    private static Task<int> CellsOfAsync(IPage page, NodeProcess node) =>
        page.EvaluateAsync<int>("name => document.querySelectorAll(`[data-region=request] [data-owner=\"${name}\"]`).length", node.Name);

    private static async Task ViewKeysAsync(IPage page)
    {
        await Browser.ViewAsync(page, "data");
        await page.ClickAsync("#lesson-tabs :text-is('All keys')");
    }

    private static async Task LookUpRegisterAsync(IPage page, NodeProcess node)
    {
        using var client = new HttpClient { BaseAddress = node.Spec.Http };
        using var put = await client.PutAsync("v1/registers/colour", new StringContent("green"), Cancellation);
        put.EnsureSuccessStatusCode();
        await page.FillAsync("#register-name", "colour");
        await page.PressAsync("#register-name", "Enter");
        await Browser.ShowsAsync(page, "the register is shown", "() => document.getElementById('register').textContent.includes('green')");
    }

    private static async Task LookUpSiblingsAsync(IPage page, NodeProcess node)
    {
        using var client = new HttpClient { BaseAddress = node.Spec.Http };
        foreach (var value in (string[])["milk", "bread"])
        {
            using var put = await client.PutAsync("v1/quorum/cart/alice", new StringContent(value), Cancellation);
            put.EnsureSuccessStatusCode();
        }

        await page.GetByText("Show an object on every node").ClickAsync();
        await Browser.ShowsAsync(
            page,
            "the siblings are drawn with their clocks",
            "() => document.querySelectorAll('.holds').length === 6 && document.querySelector('.holds ~ .version').textContent !== ''");
    }

    private static async Task ShowGroupAsync(IPage page, NodeProcess node)
    {
        using var client = new HttpClient { BaseAddress = node.Spec.Http };
        client.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        using var made = await client.PostAsync("v1.0/acme/groups", new StringContent(
            """
            {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":3,"maxEntities":9},
             "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}}}
            """), Cancellation);
        made.EnsureSuccessStatusCode();
        await Browser.ShowsAsync(page, "the group is shown", "() => [...document.querySelectorAll('#groups tbody tr')].some(row => row.textContent.includes('3 (min 3, max 9)'))");
        await page.ClickAsync("#groups tr:has(td:text-is('acme')) a");
        await page.Locator("#group-desired:text-is('3')").WaitForAsync();
        await page.ClickAsync("#group-add");
        await page.Locator("#group-steps :text('raised the desired size from 3 to 5')").WaitForAsync();
        Assert.Equal(5, (await node.Client.GroupAsync("acme/web", Cancellation))!.State.DesiredCapacity);
    }

    private static async Task KillByButtonAsync(IPage page, NodeProcess victim)
    {
        await page.SelectOptionAsync("#fault-node", victim.Name);
        await page.ClickAsync("#fault-kill");
        await Eventually.HoldsAsync(() => victim.State == NodeState.Ended, $"{victim.Name} is killed by the button");
    }

    /// <summary>Writes for a dead replica are stored as hints, and the dashboard shows which nodes hold them.</summary>
    private static async Task KeepHintsAsync(IPage page, NodeProcess node)
    {
        using var client = new HttpClient { BaseAddress = node.Spec.Http };
        for (var i = 0; i < 40; i++)
        {
            using var put = await client.PutAsync($"v1/quorum/cart/{i}?w=all&sloppy=on", new StringContent("milk"), Cancellation);
            put.EnsureSuccessStatusCode();
        }

        await ViewKeysAsync(page);
        await Browser.ShowsAsync(page, "hints are shown", "() => Number(document.getElementById('hints').dataset.hints) > 0");
        await Browser.ViewAsync(page, "events");
        await page.FillAsync("#contains", "hint-stored");
        await Browser.ShowsAsync(page, "hints are told", "() => document.querySelectorAll('#timeline tr[data-kind=hint-stored]').length > 0");
    }

    private static async Task PauseAndScrubAsync(IPage page)
    {
        await page.ClickAsync("#pause");
        Assert.Equal("true", await page.GetAttributeAsync("#pause", "aria-pressed"));
        var before = await page.Locator("#timeline tbody tr").First.GetAttributeAsync("data-id");
        await page.EvaluateAsync("() => { const scrub = document.getElementById('scrub'); scrub.value = 20; scrub.oninput(); }");
        Assert.NotEqual(before, await page.Locator("#timeline tbody tr").First.GetAttributeAsync("data-id"));
        Assert.InRange(await page.Locator("#timeline tbody tr").CountAsync(), 1, 20);
        await page.ClickAsync("#pause");
    }
}
