using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Launcher;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The first screen's caption and buttons if the user does not follow the four clicks.</summary>
[FullTier]
public sealed partial class OffScriptSpec : IAsyncDisposable
{
    private const int WalkSeed = 3;
    private const int WalkSteps = 12;

    private readonly Presenter _user = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task A_second_tab_and_a_reload_see_a_running_press_and_cannot_repeat_it()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("1"));
        var first = await OpenAsync(browser);
        var second = await OpenAsync(browser);
        await ShowsAsync(first, "#story-remove.next");
        await Browser.PictureAsync(first, "first-screen");
        Assert.NotEqual(await ColorAsync(first, "--quiet"), await ColorAsync(first, "--good"), StringComparer.Ordinal);

        // The press waits for its new servers, which are stuck until the repair.
        await _user.TypeAsync("pbm cloud fault -k stuck");
        await first.ClickAsync("#story-remove");
        await ShowsAsync(second, "#story-remove[aria-busy][aria-disabled=true]");
        await first.ReloadAsync();
        await ShowsAsync(first, "#story-remove[aria-busy][aria-disabled=true]");
        Assert.True(await _user.PressAsync("repair"));

        foreach (var tab in (IPage[])[first, second])
            await ShowsAsync(tab, "#caption:has-text('the cloud deleted 2 servers'):has-text('press Retry')");
        Assert.False(await _user.PressAsync("story/remove?press=0"));
        Assert.False(await _user.PressAsync("story/retry?request=remove-9"));
        Assert.False(await _user.PressAsync("story/kill?owner=n2"));
        Assert.Equal(4, (await _user.WebGroupAsync())!.State.DesiredCapacity);
        Assert.Single(_user.Home.Running);
    }

    [Fact]
    public async Task The_page_explains_a_reused_ID_and_a_full_cloud_and_returns_to_its_own_group()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("1 --real-servers --max-servers 2"));
        var page = await OpenAsync(browser);

        await _user.TypeAsync("pbm autoscale submit -i order-1 -g api -c 3");
        await ShowsAsync(page, "#fleet:has-text('in api'):has-text('limit of 2 real servers')");
        Assert.NotEqual(0, (await _user.TryAsync("pbm autoscale submit -i order-1 -g api -c 1")).ExitCode);
        await ShowsAsync(page, "#caption:has-text('order-1 was rejected: ')");
        await Browser.PictureAsync(page, "story-rejected");

        await page.ClickAsync("#story-remove");
        await ShowsAsync(page, "#steps [data-kind=request]:has-text('remove-1 (web −2)')");
        await ShowsAsync(page, "#fleet:has-text('in web')");
    }

    [Theory]
    [InlineData("acme")]
    [InlineData("default")]
    public async Task The_story_draws_a_users_group_of_its_name_and_leaves_it_alone(string tenant)
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("1"));
        await _user.TypeAsync($"pbm autoscale create -t {tenant} -n web --min 2");
        var page = await OpenAsync(browser);
        await ShowsAsync(page, "#fleet:has-text('2'):has-text('in web')");

        await page.ClickAsync("#story-remove");

        await ShowsAsync(page, "#caption:has-text('the cloud deleted 2 servers')");
        await ShowsAsync(page, "#fleet:has-text('in web-2')");
        var own = await _user.Home.Running[0].Client.GroupAsync($"{tenant}/web", TestContext.Current.CancellationToken);
        Assert.Equal(2, own!.State.DesiredCapacity);
    }

    [Fact]
    public async Task A_bypassed_owner_is_drawn_and_is_the_one_that_the_button_kills()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("3"));
        // The story's own first request, sent while the links are still fast.
        await _user.TypeAsync("pbm autoscale submit -i add-1 -g web -c 6");
        var page = await OpenAsync(browser);
        var owner = (await _user.Home.Nodes[0].Client.OwnerAsync("remove-1", RealCluster.Deadline, Cancellation))!;
        foreach (var other in _user.Home.Nodes.Select(node => node.Name).Except([owner], StringComparer.Ordinal))
            await _user.TypeAsync($"pbm fault slow --from {owner} --to {other} --delay 700ms");

        await page.ClickAsync("#story-remove");

        await ShowsAsync(page, $"#caption:has-text('bypassed the owner {owner}'):has-text('Heal')");
        await ShowsAsync(page, $".card[data-node={owner}] .note:has-text('owns remove-1')");
        await ShowsAsync(page, "#route .bypass");
        await Browser.PictureAsync(page, "story-bypass");

        await ShowsAsync(page, "#caption:has-text('deleted 2')");
        await page.ClickAsync("#fault-heal");
        await page.ClickAsync("#story-kill.next");
        await ShowsAsync(page, $"#caption:has-text('{owner} is dead')");
        Assert.Equal([owner], _user.Home.Nodes.Where(node => node.State == NodeState.Ended).Select(node => node.Name));
    }

    [Fact]
    public async Task The_caption_explains_that_the_losing_side_of_a_partition_stays_up_and_rejoins()
    {
        await using var browser = await Browser.StartAsync();
        var settings = TestProfile.Settings(Downing.OnCrashOrTimeout).Select(each => $" --set {each}");
        await _user.TypeAsync($"cluster.sh up 3 --free-ports{string.Concat(settings)}");
        var page = await OpenAsync(browser);

        await page.ClickAsync("#fault-partition");

        await ShowsAsync(page, "#caption:has-text('n2 is cut off'):has-text('will rejoin by itself'):has-text('press Heal')");
        await ShowsAsync(page, ".card[data-node=n2][data-state=awaiting-majority]");
        await Browser.PictureAsync(page, "story-partition");
        await page.ClickAsync("#layers :text-is('Membership')");
        await ShowsAsync(page, "#outsiders:has-text('n2')");
        await page.ClickAsync("#layers :text-is('Shards')");
        await page.ClickAsync("#fault-heal");
        await ShowsAsync(page, ".card[data-node=n2][data-state=up]");
        await ShowsAsync(page, "#story-remove.next");
        Assert.Equal(3, _user.Home.Running.Count);
    }

    /// <summary><c>storywalk.test.mjs</c> tries many more sequences on a model of the cluster.</summary>
    [Fact]
    public async Task After_random_presses_and_faults_a_reloaded_tab_agrees_with_the_first_and_with_the_cluster()
    {
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync(Presenter.Up("3"));
        var page = await OpenAsync(browser);
        await FollowSuggestionsAsync(page);
        await _user.TypeAsync("pbm autoscale submit -i mine -g mine -c 1");
        await ShowsAsync(page, "#steps [data-kind=request]:has-text('mine')");
        var ownGroups = await DesiredSizesAsync();
        Assert.False(await _user.PressAsync("story/new-id"));
        var other = await OpenAsync(browser);
        var random = new Random(WalkSeed);
        var caption = await AgreedCaptionAsync(page, other);
        for (var step = 0; step < WalkSteps; step++)
        {
            var isFault = random.Next(5) == 0;
            var node = _user.Home.Running[random.Next(_user.Home.Running.Count)].Name;
            if (isFault && _user.Home.Running.Count == 3)
                Assert.True(await _user.PressAsync(random.Next(2) == 0 ? $"nodes/{node}/kill" : $"partition?nodes={node}"));
            else
                await page.GetByRole(AriaRole.Button, new() { Name = await page.InnerTextAsync("#caption b"), Exact = true }).ClickAsync();

            await Assertions.Expect(page.Locator("#caption")).Not.ToHaveTextAsync(caption, new() { Timeout = 60_000 });
            await other.ReloadAsync();
            caption = await AgreedCaptionAsync(page, other);
            Assert.InRange(_user.Home.Running.Count, 2, 3);
        }

        Assert.True(await _user.PressAsync("repair"));
        Assert.Subset((await DesiredSizesAsync()).ToHashSet(StringComparer.Ordinal), ownGroups.ToHashSet(StringComparer.Ordinal));
    }

    private static Task ShowsAsync(IPage page, string selector) =>
        page.Locator(selector).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });

    private static Task<string> ColorAsync(IPage page, string name) =>
        page.EvaluateAsync<string>("name => getComputedStyle(document.querySelector('main')).getPropertyValue(name)", name);

    [GeneratedRegex(@"(?<node>n\d) (?:now )?owns (?<id>[a-z]+-\d+)", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex OwnerClaim();

    [GeneratedRegex(@"deleted (?<count>\d+) server", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex DeletionClaim();

    private Task<IPage> OpenAsync(Browser browser) => browser.OpenAsync(_user.Home.Dashboard!.Http);

    /// <summary>Waits until both tabs give the same advice, with a caption that is true.</summary>
    private async Task<string> AgreedCaptionAsync(IPage page, IPage other)
    {
        var caption = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                caption = await page.InnerTextAsync("#caption");
                var isSame = caption.Equals(await other.InnerTextAsync("#caption"), StringComparison.Ordinal);
                return isSame && caption.Contains("now press", StringComparison.Ordinal) && await IsTrueAsync(caption);
            },
            () => $"both tabs give true advice, not '{caption}'",
            TimeSpan.FromMinutes(2));
        Presenter.Log(caption);
        return caption;
    }

    private async Task<bool> IsTrueAsync(string caption)
    {
        if (_user.Home.Running.Any(node => caption.Contains($"{node.Name} is dead", StringComparison.Ordinal)))
            return false;
        if (OwnerClaim().Match(caption) is { Success: true } claim)
        {
            var named = _user.Home.Node(claim.Groups["node"].Value);
            var owner = await named.Client.OwnerAsync(claim.Groups["id"].Value, TimeSpan.FromSeconds(5), Cancellation);
            if (!named.Name.Equals(owner, StringComparison.Ordinal))
                return false;
        }

        if (DeletionClaim().Match(caption) is not { Success: true } count)
            return true;

        // Each press of Remove two first refills the group.
        var ledger = await _user.Home.Cloud!.Client.LedgerAsync(group: null, Cancellation);
        var deleted = ledger.Reverse().TakeWhile(entry => entry.Action is not "created").Count(entry => entry.Action is "deleted");
        return deleted == int.Parse(count.Groups["count"].Value, CultureInfo.InvariantCulture);
    }
}
