using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The layers of the drawing during a real partition, compared with routes of the nodes that the layers do not use.</summary>
[FullTier]
public sealed class LayersSpec : IAsyncDisposable
{
    private const string Markup = "<b>tea";

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-layers-").FullName;
    private IPage _page = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ClusterHome Home => new(_home);

    [Fact]
    public async Task Each_layer_shows_what_the_nodes_hold_during_and_after_a_partition()
    {
        await using var browser = await Browser.StartAsync();

        // Without anti-entropy, only a read can repair the quorum object.
        var settings = TestProfile.Settings(Downing.Off).Append("actordist.quorum.exchange-every=1h");
        var up = await Script.RunAsync(
            "scripts/cluster.sh", _home, ["up", "3", "--free-ports", .. settings.SelectMany(each => new[] { "--set", each })]);
        Assert.True(up.ExitCode == 0, $"{up}");
        _page = await browser.OpenAsync(Home.Dashboard!.Http);
        var requests = new ConcurrentQueue<string>();
        _page.Request += (_, request) => requests.Enqueue(request.Url);
        await ShowsAsync("#replicas:has-text('3 of 3')");
        await _page.PressAsync(".card[data-node=n3]", "Enter");
        await _page.ClickAsync("#fault-partition");
        await ShowsAsync(".card[data-node=n3][data-state=unreachable]");

        await CompareShardsAsync();
        Assert.Equal(["n1 n2", "n3"], await AttributesAsync("#ring .island", "nodes"));
        Assert.All(requests, url => Assert.DoesNotMatch("/cluster/(gossip|local-copy)", url));
        await _page.PressAsync("#layers :text-is('Membership')", "Enter");
        await CompareViewsAsync(isConverged: false);
        await ShowsAsync("#layer-caption:has-text('gossip cannot reach n3'):has-text('gossip cannot reach n1, n2')");
        await ShowsAsync(".card[data-node=n3] .phi[data-phi='8']");
        await CheckPhiRiseAsync("n3");
        await CheckLookAsync("layer-membership");
        await WriteOnBothSidesAsync();
        await HealAndResolveAsync();
        await StepThroughJoinAsync();

        await _page.ClickAsync("#live");
        await Browser.ViewAsync(_page, "data");
        await Home.Node("n2").PauseAsync(Cancellation);
        await ShowsAsync("#nodes tr[data-node=n2][data-state=unreachable]");
        await Browser.ViewAsync(_page, "cluster");
        await _page.ClickAsync("#layers :text-is('Membership')");
        await CheckPhiRiseAsync("n2");
        await Browser.PictureAsync(_page, "phi-during-a-pause");
        await ShowsAsync(".card[data-node=n2] [data-stale]");
        await _page.ClickAsync("#layers :text-is('Key')");
        await ShowsAsync("#agreement:has-text('The same copy is on n1, n3, n4')");
        await ShowsAsync(".card[data-node=n2] [data-stale] .holds");
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of (50|404)", complaint));

        await CheckReplicaCountAsync("dead", "1 of 3 replicas up: no majority");
        await CheckReplicaCountAsync("joining", "1 of 3 replicas up, 1 joining");
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(Home).KillAllAsync();
        NodeLogs.KeepAndDelete(_home);
    }

    private Task CompareShardsAsync() => Eventually.HoldsAsync(
        async () =>
        {
            var reports = (await GetAsync("n3", "cluster/overview"))["nodes"]!.AsArray().Select(node => node!["report"]!);
            var hosted = reports.Where(report => $"{report["node"]}" is "n3").SelectMany(report => report["shards"]!.AsArray())
                .Where(shard => $"{shard!["type"]}" is "request").Select(shard => $"{shard!["shard"]}");
            return (await AttributesAsync("#ring .shard.orphan", "shard")).SetEquals(hosted);
        },
        "the orphaned shards are those that n3 hosts");

    private async Task CompareViewsAsync(bool isConverged)
    {
        foreach (var node in Home.Nodes)
        {
            var card = $".card[data-node={node.Name}] .observed:not([data-stale])";
            await ShowsAsync($"{card}[data-converged={(isConverged ? "true" : "false")}]");
            await Eventually.HoldsAsync(
                async () =>
                {
                    var view = await node.Client.MembersAsync(Cancellation);
                    var names = view.Members.Where(member => member.IsUp).Select(member => member.Name).ToArray();
                    return (await AttributesAsync($"{card} [data-status=Up]", "member")).SetEquals(names)
                        && (await AttributesAsync($"{card} .orphan", "member")).SetEquals(names.Where(view.Suspects))
                        && (await AttributesAsync($"{card} [data-seen]", "member")).SetEquals(names.Where(name => !view.Suspects(name)));
                },
                $"the card of {node.Name} shows its view");
        }
    }

    /// <summary>The layer was closed while the node fell silent. Each curve must still climb from zero to the threshold.</summary>
    private Task CheckPhiRiseAsync(string node) => Browser.ShowsAsync(_page, $"the rise of {node}'s phi", $$"""
        () => {
          const top = document.querySelector('#phi-curves path.limit').getBBox().y;
          const curves = [...document.querySelectorAll('#phi-curves[data-node={{node}}] polyline')].map(line => [...line.points]);
          return curves.length > 1 && curves.every(points => points.at(-1).y === top && new Set(points.map(point => point.y)).size > 4);
        }
        """);

    private async Task WriteOnBothSidesAsync()
    {
        await _page.ClickAsync("#layers :text-is('Key')");
        await WriteAsync("n1", "element", "milk");
        await WriteAsync("n3", "element", Markup);
        await CompareSetAsync("n2", "milk", "{n1:1}");
        await CompareSetAsync("n3", Markup, "{n3:1}");
        await ShowsAsync("#agreement:has-text('n1, n2 ≠ n3')");

        await ShowsAsync($"#steps [data-kind=write][data-result=done]:has-text('basket via n3, add {Markup}')");

        await ChooseAsync("lww-register");
        await WriteAsync("n1", "value", "first");
        await WriteAsync("n3", "value", "second");
        await ShowsAsync(".card[data-node=n1]:has(.holds:text-is('first')) .version:text-matches('^n1 at [0-9:.]{12}$')");
        await ShowsAsync(".card[data-node=n3] .holds:text-is('second')");
        Assert.Equal(0, await _page.Locator("#lost-write").CountAsync());

        await ChooseAsync("register");
        await WriteAsync("n1", "value", "blue");
        await WriteAsync("n3", "value", "red", "refused|unknown");
        var register = (await GetAsync("n2", "v1/registers?prefix=color"))["registers"]![0]!;
        await HoldsAsync("n2", $"{register["value"]}", $"version {register["version"]}");
        await ShowsAsync("#agreement:has-text('n1, n2 ≠ n3')");

        await ChooseAsync("quorum");
        await WriteAsync("n1", "value", "milk");
        await WriteAsync("n3", "value", "jam", "refused");
        await _page.SelectOptionAsync("#key-r", "1");
        await _page.SelectOptionAsync("#key-w", "1");
        await WriteAsync("n3", "value", Markup);
        await CompareObjectAsync("n2", "milk", siblings: 1);
        await CompareObjectAsync("n3", Markup, siblings: 1);
    }

    private async Task HealAndResolveAsync()
    {
        await _page.ClickAsync("#fault-heal");
        await ShowsAsync("#replicas:has-text('3 of 3')");
        await Eventually.HoldsAsync(async () =>
            (await GetAsync("n3", "v1/quorum-replicas/cart/alice"))["preferenceList"]!.AsArray().All(place => (bool)place!["isUp"]!));
        for (var look = 0; look < 3; look++)
            await _page.WaitForResponseAsync(reply => reply.Url.Contains("n3/http/cluster/local-copy", StringComparison.Ordinal));
        await CompareObjectAsync("n3", Markup, siblings: 1);

        await _page.SelectOptionAsync("#key-r", "3");
        await _page.ClickAsync("#key-read");
        await CompareObjectAsync("n3", "milk", siblings: 2);
        await CheckLookAsync("layer-key");
        await _page.FillAsync("#key-value", "both");
        await _page.ClickAsync("#key-write");
        await ShowsAsync("#key-results [data-outcome=refused]:has-text('Press Resolve')");
        await _page.ClickAsync("#key-resolve");
        await CompareObjectAsync("n1", "both", siblings: 1);

        await CheckUnseenMergeIsSavedAsync();
        await ChooseAsync("lww-register");
        await ShowsAsync("#lost-write b:has-text('“first” (n1 at')");

        await ChooseAsync("aw-set");
        foreach (var node in Home.Nodes)
            await CompareSetAsync(node.Name, $"{Markup}, milk", "{n1:1, n3:1}");
    }

    /// <summary>The set has not been on the screen since before the heal.</summary>
    private Task CheckUnseenMergeIsSavedAsync() => Eventually.HoldsAsync(
        async () =>
        {
            var download = await _page.RunAndWaitForDownloadAsync(() => _page.ClickAsync("#save"));
            return (await File.ReadAllTextAsync(await download.PathAsync(), Cancellation)).Contains("tea, milk}", StringComparison.Ordinal);
        },
        "the saved run has the merged set");

    private async Task StepThroughJoinAsync()
    {
        await _page.ClickAsync("#fault-add");
        await ShowsAsync(".card[data-node=n4][data-state=up]");
        await _page.ClickAsync("#layers :text-is('Membership')");
        await CompareViewsAsync(isConverged: true);
        Assert.Equal(["n1", "n2", "n3"], await AttributesAsync(".card:has(.replica)", "node"));

        await _page.ClickAsync("#last-join:has-text('n4')");
        var informed = _page.Locator(".card:has(.replica) [data-member=n4]");
        Assert.Equal(1, await informed.CountAsync());
        for (var step = 0; step < 100 && await informed.CountAsync() < 3; step++)
            await _page.PressAsync("#rewind [aria-label='Step forward']", "Enter");
        await ShowsAsync("[data-time=past] .card:has(.replica) [data-member=n4]:not([data-status=Up])");
    }

    /// <summary>A real replica may join between two samples, so this replaces the lab's history from now on.</summary>
    private async Task CheckReplicaCountAsync(string stateOfN2, string expected)
    {
        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        var history = $$"""
            {
              "now": {{now}}, "seconds": [], "steps": [], "traffic": null,
              "frames": [{
                "at": {{now}}, "owners": {}, "coordinators": [], "links": {},
                "states": { "n1": "up", "n2": "{{stateOfN2}}", "n3": "dead", "n4": "up" }
              }]
            }
            """;
        await _page.RouteAsync("**/lab/history*", route => route.FulfillAsync(new() { Body = history }));

        await ShowsAsync($".card[data-node=n2][data-state={stateOfN2}]");
        Assert.Equal(expected, await _page.TextContentAsync("#replicas"));
    }

    private async Task CompareSetAsync(string node, string elements, string clock)
    {
        await HoldsAsync(node, $"{{{elements}}}", clock);
        Assert.Equal(elements, string.Join(", ", (await GetAsync(node, "v1/crdts/aw-set/basket?r=local"))["value"]!.AsArray()));
    }

    private async Task CompareObjectAsync(string node, string value, int siblings)
    {
        await ShowsAsync($".card[data-node={node}] .holds:text-is('{value}')");
        var held = (await GetAsync(node, "v1/quorum-replicas/cart/alice"))["inspections"]!.AsArray()
            .Single(copy => string.Equals((string?)copy!["node"], node, StringComparison.Ordinal))!;
        Assert.Equal(siblings, (int)held["siblings"]!);
        Assert.Equal(siblings, await _page.Locator($".card[data-node={node}] .holds").CountAsync());
        var clock = $"{held["clock"]}".Trim('{', '}').Split(", ").Order(StringComparer.Ordinal);
        await HoldsAsync(node, value, $"{{{string.Join(", ", clock)}}}");
    }

    private async Task CheckLookAsync(string picture)
    {
        await Assertions.Expect(_page.Locator("#rewind")).ToBeInViewportAsync(new() { Ratio = 1 });
        foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await _page.EmulateMediaAsync(new() { ColorScheme = scheme, ReducedMotion = ReducedMotion.Reduce });
            Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));
            await Browser.PictureAsync(_page, $"{picture}-{scheme}");
        }
    }

    private async Task ChooseAsync(string type)
    {
        await _page.SelectOptionAsync("#key-type", type);
        await ShowsAsync($"#key-actions[data-type={type}]");
    }

    private async Task WriteAsync(string node, string field, string value, string outcome = "done")
    {
        await _page.SelectOptionAsync("#key-node", node);
        await _page.FillAsync($"#key-{field}", value);
        await _page.PressAsync($"#key-{field}", "Enter");
        var result = _page.Locator("#key-results p:first-child[data-outcome]:not([data-outcome=pending])");
        var shown = await result.GetAttributeAsync("data-outcome");
        Assert.True(outcome.Split('|').Contains(shown, StringComparer.Ordinal), await result.InnerTextAsync());
    }

    private Task HoldsAsync(string node, string value, string version) =>
        ShowsAsync($".card[data-node={node}]:has(.holds:text-is('{value}')) .version:text-is('{version}')");

    private Task<JsonObject> GetAsync(string node, string path) =>
        NodeHttp.GetAsync<JsonObject>(new Uri(Home.Node(node).Spec.Http, path), RealCluster.Deadline, Cancellation);

    private async Task<HashSet<string>> AttributesAsync(string selector, string name) => new(
        await _page.Locator(selector).EvaluateAllAsync<string[]>($"all => all.map(each => each.dataset.{name})"), StringComparer.Ordinal);

    private Task ShowsAsync(string selector) => _page.Locator(selector).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
}
