using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Launcher;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>"Remove two servers" on the first screen, compared with the cloud's ledger, and the recordings of it.</summary>
[FullTier]
public sealed class StorySpec : IAsyncDisposable
{
    private const string Markup = "</script><b>$&";

    /// <summary>The texts that are drawn smaller than 16 pixels.</summary>
    private const string SmallTexts = """
        () => [...document.querySelectorAll('body *')].filter(part => {
          const hasText = [...part.childNodes].some(child => child instanceof Text && child.data.trim());
          if (!hasText || part.getBoundingClientRect().width === 0 || part.closest('.skip')) return false;
          return parseFloat(getComputedStyle(part).fontSize) * (part.getScreenCTM?.().a ?? 1) < 15.95;
        }).map(part => part.textContent)
        """;

    private readonly Presenter _user = new();
    private IPage _page = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task Four_clicks_remove_two_servers_and_then_two_more_and_the_saved_run_replays_them()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("5"));
        _page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await ShowsAsync("#story-remove.next");
        await ShowsAsync("#drawing-key:has-text('Each square is a shard'):has-text('The halo marks n2')");

        await PressAsync("remove", next: "kill");
        await CompareServersAsync(living: 4, deleted: 2);
        var owner = (await _user.Home.Nodes[0].Client.OwnerAsync("remove-1", RealCluster.Deadline, Cancellation))!;
        var shard = await _page.GetAttributeAsync($"#ring .shard.followed[data-owner={owner}]", "data-shard");
        await ShowsAsync($"#route[data-to-shard='{shard}']");
        await PressAsync("kill", next: "retry");
        Assert.Equal([owner], _user.Home.Nodes.Where(node => node.State == NodeState.Ended).Select(node => node.Name));
        await PressAsync("retry", next: "new-id");
        await ShowsAsync("#steps [data-kind=retry][data-result=repeat]:has-text('remove-1')");
        await CompareServersAsync(living: 4, deleted: 2);
        await _page.ClickAsync("#story-new-id");
        await CompareServersAsync(living: 2, deleted: 4);
        await ShowsAsync("#caption:has-text('deleted 4 servers, where the customer asked for 2')");
        await Browser.PictureAsync(_page, "story");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));

        await _page.ClickAsync("#theme");
        await _page.ClickAsync("#projector");
        await _page.ReloadAsync();
        await ShowsAsync("[data-theme=dark] .projector #caption:has-text('deleted 4 servers, where the customer asked for 2')");
        await Browser.PictureAsync(_page, "story-projector");
        Assert.Empty(await _page.EvaluateAsync<string[]>(SmallTexts));
        await _page.Keyboard.PressAsync("Escape");
        await ShowsAsync("#projector[aria-pressed=false]");

        await UsePbmAsync();
        await ReplayAsync(browser, owner);
    }

    [Fact]
    public async Task A_retry_removes_nothing_more_after_a_kill_between_the_change_and_the_answer()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("3 --real-servers"));
        _page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await _page.CheckAsync("#story-early");

        await PressAsync("remove", next: "retry");

        await ShowsAsync("#steps [data-kind=request][data-result=unanswered]:has-text('remove-1')");
        Assert.Equal(2, _user.Home.Alive.Count);
        await CompareServersAsync(living: 4, deleted: 2);
        await PressAsync("retry", next: "new-id");
        Assert.Equal(4, (await _user.WebGroupAsync())!.State.DesiredCapacity);
        await CompareServersAsync(living: 4, deleted: 2);
        await _user.ServingAsync(4);

        await _page.ClickAsync("#story-kill");
        await ShowsAsync("#caption:has-text('no majority'):has-text('press Repair')");
    }

    [Fact]
    public async Task A_stopped_run_can_be_saved_and_the_next_one_draws_only_its_own_deletions()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("1"));
        _page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await PressAsync("remove", next: "retry");
        await CompareServersAsync(living: 4, deleted: 2);

        await _user.TypeAsync("cluster.sh down");
        await ShowsAsync("#screen[data-time=stale]");
        var download = await _page.RunAndWaitForDownloadAsync(() => _page.ClickAsync("#save"));
        Assert.Contains("remove-1", await File.ReadAllTextAsync(await download.PathAsync(), Cancellation), StringComparison.Ordinal);
        Assert.DoesNotContain("now press", await _page.InnerTextAsync("#caption"), StringComparison.Ordinal);

        await _user.TypeAsync(Presenter.Up("1"));
        _page = await browser.OpenAsync(_user.Home.Dashboard!.Http);
        await PressAsync("remove", next: "retry");
        await ShowsAsync("#caption:has-text('the cloud deleted 2 servers')");
        Assert.Equal("4", await _page.InnerTextAsync("#server-count"));
        Assert.Equal("2 deleted", await _page.InnerTextAsync("#deleted-count"));
    }

    [Fact]
    public async Task The_timeline_keeps_a_write_across_a_reload_and_ends_a_pause_only_when_the_node_runs_again()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("3 --profile stage"));
        Uri[] dashboards = [_user.Home.Dashboard!.Http, _user.Home.Nodes[0].Spec.Http];
        foreach (var dashboard in dashboards)
        {
            const string Write = "#steps [data-kind=write][data-result=done]:has-text('green')";
            _page = await browser.OpenAsync(new Uri(dashboard, "#key/register/color"));
            await _page.FillAsync("#key-value", "green");
            await _page.ClickAsync("#key-write");
            await ShowsAsync(Write);
            await _page.ReloadAsync();
            await ShowsAsync(Write);
        }

        await _user.TypeAsync("pbm fault pause -n n2 --for 1s");
        await ShowsAsync("#steps [data-kind=resumed]:has-text('n2')");
        await _user.TypeAsync("pbm fault pause -n n3 --for 60s");
        await ShowsAsync("#steps [data-kind=paused]:has-text('n3')");
        Assert.Equal(1, await _page.Locator("#steps [data-kind=resumed]").CountAsync());
    }

    [Fact]
    public async Task A_write_waits_until_the_page_knows_the_cluster_and_then_appears_in_the_timeline()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("1"));
        _page = await browser.OpenAsync(new Uri(_user.Home.Dashboard!.Http, "#key/register/color"));
        var mayAnswer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await _page.RouteAsync("**/cluster/overview*", async route =>
        {
            await mayAnswer.Task;
            await route.ContinueAsync();
        });
        await _page.ReloadAsync();

        await _page.FillAsync("#key-value", "green");
        var couldWriteEarly = await _page.IsEnabledAsync("#key-write");
        mayAnswer.SetResult();
        Assert.False(couldWriteEarly);

        await _page.ClickAsync("#key-write");
        await ShowsAsync("#steps [data-kind=write][data-result=done]:has-text('via n1, write “green”')");
    }

    [Fact]
    public async Task The_committed_tour_is_small_and_opens_playing_the_story()
    {
        var tour = new FileInfo(Path.Combine(Script.Root, "docs/tour.html"));
        Assert.InRange(tour.Length, 1, 500_000);
        await using var browser = await Browser.StartAsync();

        _page = await browser.OpenAsync(new Uri(tour.FullName));

        await ShowsAsync("header:has-text('ActorDist'):has-text('recording')");
        await ShowsAsync("#tour-heading:has-text('two of my servers')");
        await ShowsAsync("#tour-verdict[data-verdict=held]");
        Assert.Empty(browser.Complaints);
    }

    private async Task UsePbmAsync()
    {
        await _user.TypeAsync($"pbm autoscale submit -i {Markup} -g web -c 1");
        await ShowsAsync($"#steps [data-kind=request][data-result=executed]:has-text('{Markup} (web +1)')");

        var names = _user.Home.Running.Select(node => node.Name).ToArray();
        await _user.TypeAsync($"pbm fault cut --from {names[0]} --to {names[1]}");
        await _user.TypeAsync($"pbm fault partition -a {string.Join(',', names[..^2])} -b {string.Join(',', names[^2..])}");
        await _user.TypeAsync("pbm fault heal");
        await ShowsAsync("#steps [data-kind=healed]");
        var faults = _page.Locator("#steps :is([data-kind=cut], [data-kind=partitioned], [data-kind=healed]) span");
        string[] expected =
        [
            $"the link between {names[0]} and {names[1]}",
            $"{Names.Of(names[..^2])} are cut off from {Names.Of(names[^2..])}",
            "the link faults are removed",
        ];
        Assert.Equal(expected, await faults.AllTextContentsAsync());
    }

    private async Task ReplayAsync(Browser browser, string killed)
    {
        var file = Path.Combine(_user.Home.Folder, "..", "run.html");
        await (await _page.RunAndWaitForDownloadAsync(() => _page.ClickAsync("#save"))).SaveAsAsync(file);
        await _page.CloseAsync();
        await _user.TypeAsync("cluster.sh down");
        var saved = await File.ReadAllTextAsync(file, Cancellation);
        Assert.All([_user.Home.Folder, Script.Root, "127.0.0.1"], local => Assert.DoesNotContain(local, saved, StringComparison.Ordinal));
        var earlier = browser.Complaints.Count;

        _page = await browser.OpenAsync(new Uri(Path.GetFullPath(file)));

        await ShowsAsync("#recorded:has-text('A recording of 5 real nodes')");
        await _page.ClickAsync("#steps [data-kind=retry] button");
        await ShowsAsync($".card[data-node={killed}][data-state=dead]");
        await ShowsAsync("#caption:has-text('recognized the ID remove-1')");
        Assert.Equal(4, (await ServersAsync(":not([data-status=DELETED])")).Length);
        await ShowsAsync($"#steps span:has-text('{Markup}')");
        await Browser.PictureAsync(_page, "story-saved");
        await _page.ClickAsync("#layers :text-is('Membership')");
        await ShowsAsync($"#gossip :text('{killed} is removed')");
        Assert.Empty(browser.Complaints.Skip(earlier));
    }

    private async Task PressAsync(string button, string next)
    {
        await _page.ClickAsync($"#story-{button}");
        await Browser.ShowsAsync(_page, $"{next} is next", $"() => document.querySelector('#story-{next}.next:not([aria-busy])')");
    }

    private Task CompareServersAsync(int living, int deleted) => Eventually.HoldsAsync(
        async () =>
        {
            var ledger = await _user.Home.Cloud!.Client.LedgerAsync(group: null, Cancellation);
            var servers = ledger.ToLookup(entry => entry.Action, entry => entry.Server, StringComparer.Ordinal);
            string[] gone = [.. servers["deleted"].Order(StringComparer.Ordinal)];
            var left = servers["created"].Except(gone, StringComparer.Ordinal);
            var drawn = await ServersAsync("[data-status=ACTIVE]");
            return (drawn.Length, gone.Length) == (living, deleted) && drawn.SequenceEqual(left, StringComparer.Ordinal)
                && (await ServersAsync("[data-status=DELETED]")).SequenceEqual(gone, StringComparer.Ordinal);
        },
        $"the ledger and the drawing have the same {living} living and {deleted} deleted servers");

    private Task<string[]> ServersAsync(string selector) =>
        _page.Locator($"#fleet [data-server]{selector}").EvaluateAllAsync<string[]>("all => all.map(server => server.dataset.server)");

    private Task ShowsAsync(string selector) => _page.Locator(selector).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
}
