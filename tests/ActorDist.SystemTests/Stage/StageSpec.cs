using ActorDist.SystemTests.Page;
using ActorDist.Testbed.Processes;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Stage;

/// <summary>demo.sh --stage as a speaker uses it: a real browser, real nodes, every step of the tour, and what he breaks himself.</summary>
[FullTier]
public sealed class StageSpec : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);
    private const string HasVerdict = "!document.getElementById('tour-do').disabled && document.getElementById('tour-verdict').dataset.verdict";
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-stage-spec-").FullName;
    private readonly int _port = FreePorts.Next();
    private Script? _script;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _script = Script.Start("scripts/demo.sh", _home, "--stage", "--nodes", "3", "--free-ports", "--port", $"{_port}");
        using var client = new HttpClient();
        await Eventually.HoldsAsync(async () => !_script.HasEnded && await AnswersAsync(client, Cancellation), "the stage answers", Patience);
    }

    public async ValueTask DisposeAsync()
    {
        _script!.Identity.Send(Signal.Terminate);
        var ended = await _script.EndAsync();
        _script.Dispose();
        Assert.Empty(Directory.EnumerateFileSystemEntries(_home, "actordist-stage-*"));
        Directory.Delete(_home, recursive: true);
        Assert.True(ended.ExitCode is 0 or 130, ended.ToString());
    }

    [Fact]
    public async Task Should_show_every_claim_of_the_talk_and_what_people_break()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(new Uri($"http://localhost:{_port}/"));
        await BreakAsync(page);
        await FenceAsync(page);
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));
        await JudgeAsync(page);
        // The pictures in motion were seen; drawing them without a graphics card takes time from the nodes.
        await page.EmulateMediaAsync(new PageEmulateMediaOptions { ReducedMotion = ReducedMotion.Reduce });
        var experiments = await page.EvaluateAsync<string[]>("async () => (await (await fetch('/stage/tour')).json()).steps.map(step => step.experiment)");
        for (var step = 1; step <= experiments.Length; step++)
        {
            // Some take less time than the page takes to look.
            var hasVerdict = $"document.getElementById('tour-verdict').dataset.experiment === '{experiments[step - 1]}' && {HasVerdict}";
            var title = await page.Locator("#tour-heading").TextContentAsync();
            await page.ClickAsync("#tour-do");
            await Browser.ShowsAsync(page, $"step {step} breaks a link or ends", $"() => document.querySelector('#ring .wire[data-look=cut]') || ({hasVerdict})");
            await Browser.PictureAsync(page, $"stage-{step:00}");
            await Browser.ShowsAsync(page, $"step {step} has a verdict", $"() => {hasVerdict}");
            var verdict = await page.Locator("#tour-verdict").TextContentAsync();
            Assert.True(verdict!.StartsWith("Held", StringComparison.Ordinal), $"{title}: {verdict}");
            if (step < experiments.Length)
                await page.ClickAsync("#tour-next");
        }

        var report = await page.Locator("#tour-verdict a").GetAttributeAsync("href");
        await page.GotoAsync($"http://localhost:{_port}{report}");
        Assert.Contains("remove-two", await page.TitleAsync(), StringComparison.Ordinal);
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

    private static async Task<bool> AnswersAsync(HttpClient client, Uri address, CancellationToken cancellation)
    {
        try
        {
            using var reply = await client.GetAsync(address, cancellation);
            return reply.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private Task<bool> AnswersAsync(HttpClient client, CancellationToken cancellation) =>
        AnswersAsync(client, new Uri($"http://127.0.0.1:{_port}/stage/tour"), cancellation);
}
