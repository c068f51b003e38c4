using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Many open tabs of one node's dashboard, reached as localhost instead of by its address.</summary>
[FullTier]
public sealed class TabsSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const int Tabs = 8;

    [Fact]
    public async Task Should_keep_every_tab_connected_and_fail_over_to_another_node()
    {
        await using var browser = await Browser.StartAsync();
        var own = Cluster.Others(await Cluster.OldestAsync(Cancellation))[0];
        var name = new UriBuilder(own.Spec.Http) { Host = "localhost" }.Uri;
        var pages = await browser.OpenTabsAsync([.. Enumerable.Repeat(name, Tabs)]);
        var documents = await browser.OpenTabsAsync([.. Enumerable.Range(0, Tabs).Select(i => new Uri(name, $"document?name=tab-{i}"))]);
        foreach (var tab in documents)
            await Browser.ShowsAsync(tab, "the document can be written to", "() => !document.getElementById('text').readOnly");

        // Watch for longer than the request timeout, to show that no tab is blocked by another tab's stream.
        foreach (var tab in (IReadOnlyList<IPage>)[.. pages, .. documents])
        {
            await tab.EvaluateAsync(
                "() => { window.states = new Set(); const place = document.getElementById('connection'); "
                + "new MutationObserver(() => window.states.add(place.dataset.state)).observe(place, { attributes: true, subtree: true, childList: true }); }");
        }

        await Task.Delay(TimeSpan.FromSeconds(4), Cancellation);
        foreach (var tab in (IReadOnlyList<IPage>)[.. pages, .. documents])
            Assert.Equal("here", await tab.EvaluateAsync<string>("() => [...window.states, document.getElementById('connection').dataset.state].filter((state, i, all) => all.indexOf(state) === i).join()"));

        // One tab gets a slow network, which delays each request by 1.5 s.
        await pages[0].EvaluateAsync("() => { const near = fetch; window.fetch = async (...asked) => { await new Promise(done => setTimeout(done, 1500)); return near(...asked); }; }");
        await own.KillAsync(Cancellation);
        foreach (var tab in (IReadOnlyList<IPage>)[.. pages, .. documents])
            await Browser.ShowsAsync(tab, "the tab goes on with another node", "() => document.getElementById('connection').dataset.state === 'elsewhere'");
    }
}
