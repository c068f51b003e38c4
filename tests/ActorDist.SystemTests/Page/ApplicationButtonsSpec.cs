using System.Diagnostics;
using System.Net;
using ActorDist.SystemTests.Launcher;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The page of <c>cluster.sh up --app</c>. Each button is checked by its effect on the application.</summary>
[FullTier]
public sealed class ApplicationButtonsSpec : IAsyncDisposable
{
    /// <summary>
    /// A busy machine must not down a node, and a pause or partition must not either until the test has looked. With passive connections,
    /// a race in Akka.Remote can keep a restarted node from ever joining.
    /// </summary>
    private const string Settings =
        "--set akka.cluster.failure-detector.acceptable-heartbeat-pause=6s --set akka.cluster.split-brain-resolver.stable-after=10s "
        + "--set akka.remote.use-passive-connections=off";

    private readonly Presenter _user = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private IPage _page = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _user.DisposeAsync();
    }

    [Fact]
    public async Task The_page_shows_and_breaks_an_application()
    {
        using var app = SampleApplication.PlainAkka();
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync($"cluster.sh up 3 --free-ports {Settings} --app", app.Folder);
        _page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await ShowsAsync("#problems :text('No problems found')");
        await Browser.PictureAsync(_page, "app-start");

        await BreakLinksAsync();
        Assert.Equal("GET /servers", await _page.InputValueAsync("#app-read"));
        await _page.ClickAsync("#app-send");
        await ShowsAsync("#app-running:has-text('PUT /requests/{id}'):has-text('The total fits')");
        await ShowsAsync("#answers [data-watched]:has-text('GET /servers')");
        await ShowsAsync("#application h3:has-text('request: 30 shards')");
        await ShowsAsync("#app-singletons tr:has-text('requestCoordinator'):has-text('n1')");
        await FollowRequestAsync();
        await BreakProcessesAsync();
        await _page.ClickAsync("#app-send");
        await ShowsAsync("#app-send:enabled:text('Start traffic')");

        app.SetVersion("second");
        await ShowsAsync("#old-code:has-text('Old code runs on n1, n2, n3, n4')");
        await _page.SelectOptionAsync("#app-model", "none");
        await _page.FillAsync("#app-route", "POST /poison?key=key-in-query");
        await _page.FillAsync("#app-expect", "expected-cure");
        await _page.ClickAsync("#app-send");
        await ShowsAsync("#problems [data-check=restarts]:has-text('/user/fragile'):has-text('It was poisoned')");
        await ShowsAsync("[data-figure=wrong].violated");
        await Browser.PictureAsync(_page, "app-problem");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));
        Assert.Contains("It was poisoned", await _user.TypeAsync("cluster.sh logs n4"), StringComparison.Ordinal);
        Assert.Contains("/user/fragile", (await _user.TryAsync("pbm cluster doctor")).Output, StringComparison.Ordinal);

        await _page.ClickAsync("#problems [data-check=restarts] [data-log]");
        await ShowsAsync("#output[open] pre:has-text('at Fragile.OnReceive')");
        await _page.Keyboard.PressAsync("Escape");

        await ReplayAsync(browser, app);
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of 50", complaint));
    }

    [Fact]
    public async Task Rebuild_shows_compiler_errors_and_a_crash_and_then_loads_the_fix()
    {
        using var app = SampleApplication.Minimal();
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync($"cluster.sh up 1 --free-ports {Settings} --app", app.Folder);
        _page = await browser.OpenAsync(new Uri(_user.Home.Dashboard!.Http, "#data"));
        await ShowsAsync("#caption:has-text('press Start traffic')");
        await RequireGuardsAsync();

        app.SetVersion("second", "missingName++;");
        await _page.ClickAsync("#rebuild");
        await ShowsAsync("#output[open]:has-text('error CS0103'):has-text('missingName')");
        await _page.Keyboard.PressAsync("Escape");
        Assert.Equal("first", await VersionAsync());

        app.SetVersion("second", """if (app is not null) throw new TimeoutException("text-of-crash");""");
        await _page.ClickAsync("#rebuild");
        await ShowsAsync("#output[open]:has-text('The restart stopped at n1')");
        await _page.Keyboard.PressAsync("Escape");
        await ShowsAsync("#caption:has-text('n1 crashed with TimeoutException')");
        await ShowsAsync("#problems [data-check=crash]:has-text('text-of-crash')");

        app.SetVersion("third");
        await _page.ClickAsync("#rebuild");
        await ShowsAsync("#problems :text('No problems found')");
        await ShowsAsync("#rebuild:enabled");
        Assert.Equal("third", await VersionAsync());

        var file = Path.Combine(_user.Home.Folder, "run.html");
        await _page.CheckAsync("#save-answers input");
        var saved = await SaveAsync(file);
        Assert.All(["text-of-crash", "missingName", app.Folder], text => Assert.DoesNotContain(text, saved, StringComparison.Ordinal));
        _page = await browser.OpenAsync(new Uri(file));
        await _page.Locator("#steps [data-kind=crashed] button").Last.ClickAsync();
        await ShowsAsync("#problems [data-check=crash]:has-text('TimeoutException')");

        Task<string> VersionAsync() => _http.GetStringAsync(new Uri(_user.Home.Node("n1").Spec.AppHttp!, "version"), Cancellation);
    }

    private async Task RequireGuardsAsync()
    {
        var dashboard = _user.Home.Dashboard!.Http;
        HttpRequestMessage[] requests =
        [
            new(HttpMethod.Get, new Uri(dashboard, "lab/nodes/n1/log")),
            new(HttpMethod.Post, new Uri(dashboard, "lab/rebuild")),
        ];
        foreach (var request in requests)
        {
            request.Headers.Add("Origin", "http://other.example");
            using var reply = await _http.SendAsync(request, Cancellation);
            Assert.Equal(HttpStatusCode.Forbidden, reply.StatusCode);
        }

        using var unknown = await _http.GetAsync(new Uri(dashboard, "lab/nodes/dashboard/log"), Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    /// <summary>A write needs two of the three replicas.</summary>
    private async Task BreakLinksAsync()
    {
        await _page.ClickAsync("#fault-partition");
        await ShowsAsync("#steps [data-kind=partitioned]:has-text('n2 is cut off from n1, n3')");
        Assert.False(await WriteAsync("n2"));
        await _page.ClickAsync("#fault-heal");
        await ShowsAsync("#steps [data-kind=healed]");
        await Eventually.HoldsAsync(() => WriteAsync("n2"), () => "n2 reaches a replica again", TimeSpan.FromMinutes(1));

        await _user.TypeAsync("pbm fault slow --delay 200ms --from n2 --to n3");
        await _page.ClickAsync("#more-faults summary");
        await _page.ClickAsync("#fault-slow");
        await ShowsAsync("#steps [data-kind=slowed]:has-text('between n1 and n2')");
        var clock = Stopwatch.StartNew();
        Assert.True(await WriteAsync("n2"));
        Assert.True(clock.Elapsed >= TimeSpan.FromMilliseconds(400), $"A round trip over slow links took only {clock.Elapsed}.");
        await _user.TypeAsync("pbm fault heal");
    }

    /// <summary>Uses the Actors layer while the traffic runs.</summary>
    private async Task FollowRequestAsync()
    {
        await _page.ClickAsync("#layers :text-is('Actors')");
        await ShowsAsync(".card[data-node=n1] .row[data-type=RequestEntity]");
        await ShowsAsync(".flow[data-way=out] text:text('Load, Store')");
        Assert.Equal(0, await _page.Locator(".row[data-type=Shard]").CountAsync());
        await _page.CheckAsync("#show-akka");
        await ShowsAsync(".card[data-node=n1] .row[data-type=Shard]");
        await _page.UncheckAsync("#show-akka");

        await _page.FillAsync("#follow-route", "PUT /requests/followed?servers=0");
        await _page.ClickAsync("#follow-send");
        await ShowsAsync("#request-trace text:has-text('Scaled: RequestEntity')");
        Assert.Equal(0, await _page.Locator("#message-contents").CountAsync());
        await _page.FillAsync("#entity-id", "followed");
        await _page.PressAsync("#entity-id", "Enter");
        await ShowsAsync("#entity-result:has-text('followed runs on n')");
        Assert.Contains("| followed |", await _user.TypeAsync("pbm --all app entities -e followed"), StringComparison.Ordinal);
        Assert.Contains("Shard | ScaleUp | RequestEntity", await _user.TypeAsync("pbm app messages"), StringComparison.Ordinal);
        Assert.Contains("{ Id = ", await _user.TypeAsync("cluster.sh follow --next PUT --contents"), StringComparison.Ordinal);
        await Browser.PictureAsync(_page, "app-actors");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));

        // The search has selected the entity's node.
        await _page.SelectOptionAsync("#fault-node", "n2");
        await _page.ClickAsync("#layers :text-is('Shards')");
    }

    private async Task BreakProcessesAsync()
    {
        await _page.ClickAsync("#fault-pause");
        await ShowsAsync(".card[data-node=n2][data-state=paused]");
        await _page.ClickAsync("#fault-kill");
        await ShowsAsync("#steps [data-kind=removed]:has-text('n2')");
        await ShowsAsync("#steps [data-kind=moved]:has-text('from n2')");
        await Browser.PictureAsync(_page, "app-killed");

        await _page.ClickAsync("#fault-repair");
        await ShowsAsync(".card[data-node=n2][data-state=up]");
        await _page.ClickAsync("#fault-add");
        await ShowsAsync(".card[data-node=n4][data-state=up]");
        await Eventually.HoldsAsync(() => WriteAsync("n4"), () => "the added node serves", TimeSpan.FromMinutes(1));
        await _page.ClickAsync("#fault-stop");
        await ShowsAsync("#steps [data-kind=leaving]:has-text('n2')");
        await _page.ClickAsync("#fault-start");
        await ShowsAsync(".card[data-node=n2][data-state=up]");
    }

    private async Task ReplayAsync(Browser browser, SampleApplication app)
    {
        var file = Path.Combine(_user.Home.Folder, "run.html");
        await _page.CheckAsync("#save-answers input");
        var whole = await SaveAsync(file);
        await _page.UncheckAsync("#save-answers input");
        var saved = await SaveAsync(file);
        await _page.CloseAsync();
        foreach (var userText in (string[])["key-in-query", "expected-cure", "It was poisoned", @"{\""servers\"":"])
        {
            Assert.Contains(userText, whole, StringComparison.Ordinal);
            Assert.DoesNotContain(userText, saved, StringComparison.Ordinal);
        }

        Assert.All([_user.Home.Folder, Script.Root, app.Folder], local => Assert.DoesNotContain(local, saved, StringComparison.Ordinal));

        _page = await browser.OpenAsync(new Uri(file));
        await _page.ClickAsync("#steps [data-kind=moved]:has-text('from n2') button");
        await ShowsAsync(".card[data-node=n2][data-state=dead]");
        await ShowsAsync("#answers [data-watched]:has-text('GET /servers')");
        await _page.ClickAsync("#steps [data-kind=problem]:has-text('Restart loop') button");
        await ShowsAsync("#problems [data-check=restarts]:has-text('InvalidOperationException')");
        await Browser.PictureAsync(_page, "app-saved");
    }

    private async Task<string> SaveAsync(string file)
    {
        await (await _page.RunAndWaitForDownloadAsync(() => _page.ClickAsync("#save"))).SaveAsAsync(file);
        return await File.ReadAllTextAsync(file, Cancellation);
    }

    private async Task<bool> WriteAsync(string node)
    {
        var at = new Uri(_user.Home.Node(node).Spec.AppHttp!, "values/a?value=1");
        using var reply = await _http.PutAsync(at, content: null, Cancellation);
        return reply.IsSuccessStatusCode;
    }

    private async Task ShowsAsync(string selector)
    {
        try
        {
            await _page.Locator(selector).First.WaitForAsync(new() { Timeout = 90_000 });
        }
        catch (TimeoutException)
        {
            await Browser.PictureAsync(_page, "failed");
            Assert.Fail($"The page does not show {selector}. It shows: {await _page.InnerTextAsync("body")}");
        }
    }
}
