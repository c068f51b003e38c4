using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.SystemTests.Page;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>The walk on three processes, with the scripts and one dashboard tab that stays open throughout.</summary>
[FullTier]
public sealed class ScriptedWalkSpec() : HealthWalk(3, Downing.OnCrash, CloudSpec.Of(freePort: true))
{
    private IPage _page = null!;
    private int _pictures;

    protected override TimeSpan Quiet => TimeSpan.FromSeconds(2);

    protected override int Attempts => 3;

    [Fact]
    public async Task Should_show_the_same_true_status_in_the_scripts_and_the_dashboard()
    {
        await using var browser = await Browser.StartAsync();
        _page = await browser.OpenAsync(Home.Nodes[0].Spec.Http);
        await _page.EmulateMediaAsync(new PageEmulateMediaOptions { ReducedMotion = ReducedMotion.Reduce });
        await Browser.ShowsAsync(_page, "one label per region", "() => [...document.querySelectorAll('#shards h3')].map(title => title.textContent).join().startsWith('request: 50 shards,converger: 50 shards')");
        await Browser.PictureAsync(_page, "walk-shards");

        // All eight actions take about four minutes, so they run only on request.
        await (int.TryParse(Environment.GetEnvironmentVariable("ACTORDIST_WALK_SEED"), out var seed)
            ? WalkAsync(new Random(seed), "kill", "stop", "pause", "partition", "join", "leave", "up", "down")
            : WalkAsync(new Random(1), "kill", "partition"));

        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of 50|CORS|Content Security Policy", complaint));
    }

    protected override async Task RunAsync(string[] words) =>
        Log($"{await Script.RunAsync(Path.Combine("scripts", words[0]), Home.Folder, words[1..])}");

    protected override async Task<string> StatusAsync() => (await Script.RunAsync("scripts/cluster.sh", Home.Folder, "status")).Output;

    private protected override async Task CheckDisplaysAsync(ClusterHealth health)
    {
        // The tab may contact only the nodes that existed when it was loaded.
        var views = health.Views.Where(view => view.Node is "n1" or "n2" or "n3").ToList();
        await Browser.ShowsAsync(_page, $"{health}", $$"""
            () => {
              const views = {{JsonSerializer.Serialize(views, JsonSerializerOptions.Web)}};
              const lines = [...document.querySelectorAll('#story p')];
              const shows = (view, line) => line.querySelector('strong')?.textContent.includes(view.node) && line.textContent.includes(view.message)
                && (line.dataset.look === 'good') === (view.status === 'ok');
              const own = views.find(view => shows(view, lines[0]));
              if (!own) return views.length === 0 && lines[0].dataset.look === 'unknown' && !document.querySelector('#ring [data-state=up]');
              const otherSide = views.filter(view => own.nodes.some(node => node.name === view.node && node.state === 'unreachable'));
              return otherSide.every(view => lines.some(line => shows(view, line)))
                && own.commands.every(command => document.getElementById('repair').textContent.includes(command))
                && own.nodes.every(node => document.querySelector(`#ring [data-node=${node.name}]`).dataset.state === node.state)
                && document.getElementById('elsewhere').hidden === (own.node === 'n1');
            }
            """);
        await Browser.PictureAsync(_page, $"walk-{++_pictures}");
    }
}
