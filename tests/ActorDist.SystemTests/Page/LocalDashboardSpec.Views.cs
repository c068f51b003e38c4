using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Launcher;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The Data and Autoscaling views, used by pressing what their captions suggest.</summary>
public sealed partial class LocalDashboardSpec
{
    private const string Demo = "dashboard-demo";

    [Fact]
    public async Task A_user_creates_resizes_and_breaks_a_group_and_the_view_agrees_with_the_cloud()
    {
        await using var browser = await Browser.StartAsync();
        await using var user = new Presenter();
        await user.TypeAsync(Presenter.Up("1 --set actordist.autoscale.convergence.heal-interval=1h"));
        _page = await browser.OpenAsync(new Uri(user.Home.Dashboard!.Http, "#autoscaling"));

        await FollowAsync("group", "Create a group", "now runs 2 servers");
        await FollowAsync("group", "Add two", "from 2 to 4, and the group now runs 4");
        await FollowAsync("group", "Run the policy", "“grow 50%” raised the desired size from 4 to 6, and the group now runs 6");
        await FollowAsync("group", "Break a server", "srv-1 has failed");
        await ShowsAsync("#group-chart .real[data-count='5'] ~ .desired[data-count='6']");
        var broken = Assert.Single(await user.Home.Cloud!.Client.AllServersAsync(Cancellation), server => server.Status is "ERROR");
        await FollowAsync("group", "Converge", "the autoscaler restored it");
        await user.TypeAsync($"pbm autoscale submit -i order-1 -g {Demo}/shop -c -3");
        await ShowsAsync("#group-caption:has-text('The request order-1 lowered the desired size from 6 to 3, and the group now runs 3')");

        var servers = (await user.Home.Cloud!.Client.AllServersAsync(Cancellation)).Select(server => server.Id).ToList();
        Assert.DoesNotContain(broken.Id, servers);
        var drawn = await _page.Locator("#group-servers li").EvaluateAllAsync<string[]>("all => all.map(li => li.dataset.server)");
        Assert.Equal(servers, drawn);
        string[] causes = ["created", "request +2", "grow 50%", "srv-1 failed", "request −3"];
        Assert.Equal(causes, await _page.Locator("#group-chart .cause:has(.took) .label").AllTextContentsAsync());
        await CheckLayoutAsync("group");
        Assert.Empty(browser.Complaints);
    }

    [Fact]
    public async Task Each_lesson_leads_to_its_point_and_the_nodes_hold_what_it_says()
    {
        await using var browser = await Browser.StartAsync();
        await using var user = new Presenter();
        await user.TypeAsync(Presenter.Up("3"));
        var node = user.Home.Node("n2").Spec.Http;
        _page = await browser.OpenAsync(new Uri(user.Home.Dashboard!.Http, "#data"));

        await LearnStoresAsync();
        Assert.Equal("green", (string?)(await GetAsync($"registers?prefix={Demo}.color"))["registers"]![0]!["value"]);
        await LearnLockAsync();
        Assert.Equal("written by Bob", (string?)(await GetAsync($"recipes/fenced/{Demo}.file"))["state"]!["value"]);
        await LearnTransferAsync();
        Assert.Equal("120", (string?)(await GetAsync($"registers?prefix={Demo}.savings"))["registers"]![0]!["value"]);
        await LearnTextAsync();
        Assert.Equal("Buy milk, tea", (string?)(await GetAsync($"crdts/text/{Demo}.text?r=local"))["value"]);

        await Browser.ViewAsync(_page, "events");
        await ShowsAsync($"#timeline tr:has-text('{Demo}.color'):has-text('a majority stored the write') >> nth=0");
        var registers = await _page.Locator("#timeline tr[data-kind=register-chosen] button").AllInnerTextsAsync();
        Assert.All(registers, key => Assert.StartsWith($"register/{Demo}.", key, StringComparison.Ordinal));
        Assert.All(browser.Complaints, complaint => Assert.Matches("status of (404|412|50)", complaint));

        Task<JsonObject> GetAsync(string path) =>
            NodeHttp.GetAsync<JsonObject>(new Uri(node, $"v1/{path}"), RealCluster.Deadline, Cancellation);
    }

    private async Task LearnStoresAsync()
    {
        await FollowAsync("lesson", "Write through n1", "both stores accepted “red”");
        await ShowsAsync("#lesson-ring [data-node=n3]:has-text('quorum: red')");
        await FollowAsync("lesson", "Cut off n3", "n3 is cut off");
        await FollowAsync("lesson", "Write through n1", "both stores accepted “green”");
        await FollowAsync("lesson", "Read through n3", "register refused to answer and the quorum store answered “red”, which is stale");
        await ShowsAsync("#lesson-ring [data-node=n2]:has-text('register: green'):has-text('quorum: green')");
        await CheckLayoutAsync("lesson");
        await FollowAsync("lesson", "Heal", "whole again");
        await FollowAsync("lesson", "Read through n3", "answered “green”");
    }

    private async Task LearnLockAsync()
    {
        await _page.ClickAsync("#lesson-tabs :text-is('A lock')");
        await FollowAsync("lesson", "Ada locks", "fencing token 1,");
        await FollowAsync("lesson", "Ada writes", "accepted Ada’s write");
        await FollowAsync("lesson", "Stall Ada", "Ada is stalled");
        await FollowAsync("lesson", "Bob locks", "Bob got the lock with token 2.");
        await FollowAsync("lesson", "Bob writes", "accepted Bob’s write");
        await FollowAsync("lesson", "Ada wakes and writes", "rejected the write");
        Assert.DoesNotMatch(@"\d{6}", await _page.InnerTextAsync("#lesson"));
        await CheckLayoutAsync("lesson");
        await FollowAsync("lesson", "Start again", "share a file");
    }

    private async Task LearnTransferAsync()
    {
        await _page.ClickAsync("#lesson-tabs :text-is('A transfer')");
        await FollowAsync("lesson", "Open the accounts", "hold 200 in all");
        await FollowAsync("lesson", "Move 10", "n3 moved 10");
        await FollowAsync("lesson", "Retry", "did not move the money again");
        await FollowAsync("lesson", "Cut off n3", "n3 is cut off");
        await FollowAsync("lesson", "Move 10", "no majority of the replicas answered");
        await ShowsAsync("#balance-savings strong:text-is('110')");
        await CheckLayoutAsync("lesson");
        await FollowAsync("lesson", "Heal", "whole again");
        await FollowAsync("lesson", "Retry", "applied once");
        await ShowsAsync("#balance-checking strong:text-is('80')");
    }

    private async Task LearnTextAsync()
    {
        await _page.ClickAsync("#lesson-tabs :text-is('Shared text')");
        var near = _page.FrameLocator("#editors iframe >> nth=0").Locator("#text");
        var far = _page.FrameLocator("#editors iframe >> nth=1").Locator("#text");
        await near.FillAsync("milk");
        await ShowsAsync("#lesson-ring [data-node=n3] .holds:text-is('milk')");
        await FollowAsync("lesson", "Cut off n3", "Type something different");
        await near.FillAsync("milk, tea");
        await far.FillAsync("Buy milk");
        await ShowsAsync("#lesson-ring [data-node=n2] .holds:text-is('milk, tea')");
        await ShowsAsync("#lesson-ring [data-node=n3] .holds:text-is('Buy milk')");
        await CheckLayoutAsync("lesson");
        await FollowAsync("lesson", "Heal", "have merged");
        await Assertions.Expect(far).ToHaveValueAsync("Buy milk, tea", new() { Timeout = 60_000 });
    }

    /// <summary>Waits until the caption suggests a button, presses it, and waits for the caption's account of the effect.</summary>
    private async Task FollowAsync(string view, string button, string effect)
    {
        await ShowsAsync($"#{view}-caption b:text-is('{button}')");
        await _page.ClickAsync($"#{view}-buttons button.next:text-is('{button}')");
        await Browser.ShowsAsync(_page, effect, $"() => document.getElementById('{view}-caption').textContent.includes('{effect}')");
    }

    /// <summary>The view fits a laptop's screen and a phone's width, and is readable in both themes.</summary>
    private async Task CheckLayoutAsync(string view)
    {
        await Assertions.Expect(_page.Locator($"#{view}")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));
        await _page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark, ReducedMotion = ReducedMotion.Reduce });
        await _page.SetViewportSizeAsync(375, 667);
        await Browser.ShowsAsync(_page, "the view fits a phone", "() => document.documentElement.scrollWidth <= innerWidth");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(_page, Cancellation));
        await _page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
        await _page.SetViewportSizeAsync(1366, 768);
    }
}
