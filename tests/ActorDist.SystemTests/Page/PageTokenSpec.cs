using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The dashboard of a node that requires a token for reads.</summary>
[FullTier]
public sealed class PageTokenSpec : IAsyncDisposable
{
    private const string Token = "a-token-for-the-dashboard-test";

    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-page-token-").FullName);

    [Fact]
    public async Task Should_ask_for_the_token_and_then_read_write_and_stream()
    {
        await using var browser = await Browser.StartAsync();
        _home.Save(RealCluster.Of(1, settings: [$"actordist.http.token={Token}", "actordist.http.authenticate-reads=on"]));
        await new ClusterControl(_home).StartAsync("n1", new Progress<string>(), TestContext.Current.CancellationToken);

        var page = await browser.OpenAsync(_home.Nodes[0].Spec.Http);
        await Browser.ShowsAsync(page, "a token is requested", "() => document.getElementById('connection').textContent.includes('token')");
        foreach (var typed in (string[])["wrong", $" {Token} "])
        {
            await page.FillAsync("#token", typed);
            await page.PressAsync("#token", "Enter");
        }

        await Browser.ShowsAsync(page, "events arrive", "() => document.querySelector('#timeline tbody tr')");
        await page.ReloadAsync();
        await Browser.ViewAsync(page, "data");
        await page.ClickAsync("#work-details summary");
        await page.SelectOptionAsync("#work-do", "write");
        await page.ClickAsync("#work-submit");
        await Browser.ShowsAsync(page, "the write succeeds", "() => document.getElementById('answer-registers').dataset.outcome === 'ok'");
        await page.GotoAsync($"{_home.Nodes[0].Spec.Http}document?name=note");
        await Browser.ShowsAsync(page, "a document opens", "() => !document.getElementById('text').readOnly");
    }

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }
}
