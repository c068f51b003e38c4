using ActorDist.Lab.Stage;
using ActorDist.SystemTests.Page;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Stage;

/// <summary>demo.sh --stage in a real browser: every step of the tour, and the faults that a speaker injects.</summary>
[FullTier]
public sealed class StageSpec(RunningStage stage) : IClassFixture<RunningStage>
{
    private const string HasVerdict = "!document.getElementById('tour-do').disabled && document.getElementById('tour-verdict').dataset.verdict";

    public static TheoryData<int, string> Steps => [.. TourStep.All.Select((step, index) => (index + 1, step.Experiment))];

    [Fact]
    public async Task Should_show_a_partition_and_a_kill_and_check_the_history()
    {
        var page = await stage.OpenAsync();
        await BreakAsync(page);
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, TestContext.Current.CancellationToken));
        await JudgeAsync(page);
    }

    [Fact]
    public async Task Should_show_that_a_stale_fencing_token_is_rejected()
    {
        var page = await stage.OpenAsync();
        await Browser.ShowsAsync(page, "the cluster is healthy", "() => document.getElementById('story').textContent.includes('All 3 nodes hear each other')");
        await FenceAsync(page);
    }

    [Theory]
    [MemberData(nameof(Steps))]
    public async Task Should_confirm_the_claim_of_a_tour_step(int step, string experiment)
    {
        var page = await stage.OpenAsync();
        // Animation without a graphics card takes CPU time from the nodes.
        await page.EmulateMediaAsync(new PageEmulateMediaOptions { ReducedMotion = ReducedMotion.Reduce });
        for (var shown = 1; shown < step; shown++)
            await page.ClickAsync("#tour-next");

        var hasVerdict = $"document.getElementById('tour-verdict').dataset.experiment === '{experiment}' && {HasVerdict}";
        await page.ClickAsync("#tour-do");
        await Browser.ShowsAsync(page, "the step breaks a link or ends", $"() => document.querySelector('#ring .wire[data-look=cut]') || ({hasVerdict})");
        await Browser.PictureAsync(page, $"stage-{step:00}");
        await Browser.ShowsAsync(page, "the step has a verdict", $"() => {hasVerdict}");
        var verdict = await page.Locator("#tour-verdict").TextContentAsync();
        Assert.True(verdict!.StartsWith("Held", StringComparison.Ordinal), verdict);

        await page.GotoAsync($"{new Uri(stage.Address, await page.Locator("#tour-verdict a").GetAttributeAsync("href"))}");
        Assert.Contains(experiment, await page.TitleAsync(), StringComparison.Ordinal);
    }

    /// <summary>The picture, the words beside it and both stores under the same hand.</summary>
    private static async Task BreakAsync(IPage page)
    {
        await Browser.ShowsAsync(page, "three nodes are up in the picture", "() => document.querySelectorAll('#ring .node[data-state=up]').length === 3");
        await Browser.ShowsAsync(page, "all is said to be well", "() => document.getElementById('story').textContent.includes('All 3 nodes hear each other')");
        await Browser.ShowsAsync(page, "both stores answer", "() => ['registers', 'quorum'].every(store => document.getElementById(`count-${store}`).textContent.includes('answered'))");
        await page.Locator("#ring .node[data-node=n3]").ClickAsync();
        Assert.Equal("n3", await page.Locator("#fault-node").InputValueAsync());
        await page.ClickAsync("#fault-isolate");
        await Browser.ShowsAsync(page, "n3 is said to refuse", "() => document.getElementById('story').textContent.includes('n3 sees 1 of 3 replicas: registers refuse')");
        Assert.Equal(2, await page.Locator("#ring .wire[data-look=cut]").CountAsync());
        await page.SelectOptionAsync("#work-node", "n3");
        await page.SelectOptionAsync("#work-do", "write");
        await page.ClickAsync("#work-submit");
        await Browser.ShowsAsync(page, "the register does not take the write", "() => ['refused', 'unknown'].includes(document.getElementById('answer-registers').dataset.outcome)");
        await Browser.ShowsAsync(page, "the quorum store takes it", "() => document.getElementById('answer-quorum').dataset.outcome === 'ok'");
        await Browser.PictureAsync(page, "stage-isolated");
        await page.ClickAsync("#fault-heal");
        await page.ClickAsync("#fault-kill");
        await Browser.ShowsAsync(page, "n3 is dead in the picture", "() => document.querySelector('#ring .node[data-node=n3]').dataset.state === 'dead'");
        await page.ClickAsync("#fault-start");
        await Browser.ShowsAsync(page, "all is well again", "() => document.getElementById('story').textContent.includes('All 3 nodes hear each other')");
    }

    /// <summary>Who stood still writes with an old token, and is refused.</summary>
    private static async Task FenceAsync(IPage page)
    {
        await page.ClickAsync("#lock-details summary");
        var (ada, bob) = (page.Locator("#lock fieldset").First, page.Locator("#lock fieldset").Last);
        await ada.GetByText("Take the lock").ClickAsync();
        await Browser.ShowsAsync(page, "Ada holds the lock", "() => document.getElementById('lock-state').textContent.includes('Ada holds')");
        await bob.GetByText("Take the lock").ClickAsync();
        await Browser.ShowsAsync(page, "Bob waits", "() => document.getElementById('lock-state').textContent.includes('Bob waits')");
        await ada.GetByLabel("stands still").CheckAsync();
        await Browser.ShowsAsync(page, "Bob holds the lock", "() => document.getElementById('lock-state').textContent.includes('Bob holds')");
        await bob.GetByText("Write").ClickAsync();
        await Browser.ShowsAsync(page, "Bob writes", "() => document.getElementById('lock-state').textContent.includes(\"'Bob' was written\")");
        await ada.GetByText("Write").ClickAsync();
        await Browser.ShowsAsync(page, "Ada is refused", "() => document.querySelector('#lock fieldset').textContent.includes('stale')");
        await page.ClickAsync("#lock-details summary");
    }

    /// <summary>What clients were told while somebody played is judged when he likes.</summary>
    private static async Task JudgeAsync(IPage page)
    {
        await page.ClickAsync("#experiments-details summary");
        await page.ClickAsync("#experiments tr[data-experiment=free-play] button");
        await Browser.ShowsAsync(
            page, "the registers held while they were broken",
            "() => document.querySelector('#experiments tr[data-experiment=free-play]').cells[2].textContent === 'Held'");
        await page.ClickAsync("#experiments-details summary");
    }
}
