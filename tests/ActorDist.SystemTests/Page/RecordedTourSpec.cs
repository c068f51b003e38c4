using System.Text.Json.Nodes;
using ActorDist.Course.Tour;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The committed recordings of the tour, played by the present scripts.</summary>
[FullTier]
public sealed class RecordedTourSpec : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-tour-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_first_step_tells_the_story_of_the_four_buttons_slowly_enough_to_read()
    {
        const double ReadingMsPerCharacter = 50;
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(new Uri("about:blank"));
        await page.Clock.InstallAsync();
        await page.Clock.PauseAtAsync(DateTime.UtcNow.AddHours(1));
        await page.GotoAsync($"{new Uri(Path.Combine(Script.Root, "docs/tour.html"))}");

        var seen = new List<string>();
        for (var second = 0; second < 120 && await page.Locator("#tour-verdict[data-verdict]").CountAsync() == 0; second++)
        {
            seen.Add(await page.InnerTextAsync(".caption"));
            await page.Clock.RunForAsync(1000);
        }

        seen.Add(await page.InnerTextAsync(".caption"));
        var captions = seen.CountBy(text => text, StringComparer.Ordinal).ToList();
        Assert.Matches("6 servers.* 4 servers.* is killed.* same ID.* 4 servers.* new ID.* 2 servers", string.Join(' ', seen));
        foreach (var (text, seconds) in captions.SkipLast(1))
            Assert.True((seconds + 1) * 1000 >= text.Length * ReadingMsPerCharacter, $"Shown for only {seconds} s: {text}");
    }

    [Fact]
    public async Task On_a_phone_every_step_shows_its_caption_and_buttons_and_the_last_says_how_to_run_the_cluster()
    {
        await using var browser = await Browser.StartAsync();
        var committed = await browser.OpenAsync(new Uri(Path.Combine(Script.Root, "docs/tour.html")));
        var recordings = JsonNode.Parse((await committed.TextContentAsync("#data"))!)!;
        await committed.CloseAsync();
        var file = Path.Combine(_folder, "tour.html");
        await File.WriteAllTextAsync(file, TourExport.PageOf(recordings), TestContext.Current.CancellationToken);

        var page = await browser.OpenAsync(new Uri(file));

        await page.Locator("#tour-heading:has-text('two of my servers') span:text-matches('^1/')").WaitForAsync();
        await Browser.PictureAsync(page, "tour-desktop");
        await page.SetViewportSizeAsync(375, 667);
        for (var step = 1; step <= recordings["steps"]!.AsArray().Count; step++)
        {
            await page.GetByLabel("Jump to the end").DispatchEventAsync("click");
            foreach (var part in (string[])["#tour-claim", ".caption", "#tour-do", "#tour-next"])
                await Assertions.Expect(page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 1 });
            Assert.True(await page.EvaluateAsync<bool>("() => document.documentElement.scrollWidth <= innerWidth"), $"Step {step} is wide");
            await page.ClickAsync("#tour-next");
        }

        await Assertions.Expect(page.Locator("#tour-commands code:has-text('cluster.sh up 5')")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Browser.PictureAsync(page, "tour-phone-end");
        await page.SelectOptionAsync("#tour-steps", new SelectOptionValue { Index = 0 });
        await page.Locator("#tour-heading:has-text('two of my servers')").WaitForAsync();
        Assert.Empty(browser.Complaints);
    }
}
