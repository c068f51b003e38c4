using System.Diagnostics;
using ActorDist.SystemTests.Launcher;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>The Actors layer of an application with 100,000 entities in 100 shards.</summary>
[FullTier]
public sealed class ManyEntitiesSpec
{
    private const string Fill = """
        app.MapPost("/fill", async (ActorSystem system) =>
        {
            var extractor = Akka.Cluster.Sharding.HashCodeMessageExtractor.Create(100, message => $"cart-{message}");
            var settings = Akka.Cluster.Sharding.ClusterShardingSettings.Create(system).WithPassivateIdleAfter(TimeSpan.FromHours(1));
            var sharding = Akka.Cluster.Sharding.ClusterSharding.Get(system);
            var carts = await sharding.StartAsync("carts", Props.Create<Echo>(), settings, extractor);
            foreach (var numbers in Enumerable.Range(0, 100_000).Chunk(1000))
                await Task.WhenAll(numbers.Select(number => carts.Ask<int>(number, TimeSpan.FromMinutes(1))));
        });
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_page_counts_them_lists_a_shard_and_finds_an_ID()
    {
        using var app = SampleApplication.Minimal();
        app.SetVersion("first", Fill);
        await using var user = new Presenter();
        await using var browser = await Browser.StartAsync();
        await user.TypeAsync("cluster.sh up 1 --free-ports --app", app.Folder);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromMinutes(3) };
        using var filled = await http.PostAsync(new Uri(user.Home.Node("n1").Spec.AppHttp!, "fill"), content: null, Cancellation);
        filled.EnsureSuccessStatusCode();
        var page = await browser.OpenAsync(user.Home.Dashboard!.Http);

        await ShowsAsync(() => page.ClickAsync("#layers :text-is('Actors')"), ".card[data-node=n1] .row[data-type=Echo]:has-text('100K')");
        await ShowsAsync(() => page.ClickAsync("#entities .shards button >> nth=0"), "#entity-result:has-text('The first 200:')");
        Assert.Equal(200, await page.Locator("#entity-result li").CountAsync());
        await Browser.PictureAsync(page, "many-entities");
        await page.FillAsync("#entity-id", "cart-99999");
        await ShowsAsync(() => page.PressAsync("#entity-id", "Enter"), "#entity-result:has-text('cart-99999 runs on n1')");

        Assert.InRange(await page.Locator("*").CountAsync(), 1, 5000);
        Assert.Contains("| cart-54321 |", await user.TypeAsync("pbm app entities -e cart-54321"), StringComparison.Ordinal);
        await page.Locator("#problems :text('No problems found')").WaitForAsync();
        Assert.Empty(browser.Complaints);

        async Task ShowsAsync(Func<Task> action, string selector)
        {
            var clock = Stopwatch.StartNew();
            await action();
            await page.Locator(selector).First.WaitForAsync();
            Presenter.Log($"{selector} after {clock.ElapsedMilliseconds} ms");
        }
    }
}
