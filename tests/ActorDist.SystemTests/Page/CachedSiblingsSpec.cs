using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Chromium keeps a 300 without <c>Cache-Control</c> for ever, and older nodes sent such answers.</summary>
[FullTier]
public sealed class CachedSiblingsSpec() : ClusterTest(RealCluster.Of(1))
{
    private const string Quorums = "{ r: '1', w: '1', sloppy: false }";
    private const string Key = "v1/quorum/cart/alice";
    private const string PlainRead = $"async () => (await fetch('/{Key}?r=1')).status";
    private const string Client = "new (await import('/keyclient.js')).KeyClient('', 'quorum', 'cart/alice')";

    [Fact]
    public async Task The_page_reads_and_writes_the_resolved_value_although_the_browser_has_cached_siblings()
    {
        await using var browser = await Browser.StartAsync();
        await using var olderNode = await StartProxyWithoutCacheControlAsync();
        using var http = new HttpClient { BaseAddress = Cluster.Nodes[0].Spec.Http };
        await PutAsync(http, "milk", context: null);
        await PutAsync(http, "bread", context: null);
        var page = await browser.OpenAsync(new Uri(olderNode.Urls.First()));
        Assert.Equal(300, await page.EvaluateAsync<int>(PlainRead));

        using var siblings = await http.GetAsync(Key, Cancellation);
        await PutAsync(http, "both", siblings.Headers.GetValues("Quorum-Context").Single());
        Assert.Equal(300, await page.EvaluateAsync<int>(PlainRead));

        var read = await page.EvaluateAsync<string>($"async () => {Client}.readObject({Quorums})");
        Assert.StartsWith("“both” (", read, StringComparison.Ordinal);
        var written = await page.EvaluateAsync<string>($"async () => {Client}.writeObject('eggs', {Quorums}, [])");
        Assert.StartsWith("replaced “both” (", written, StringComparison.Ordinal);
    }

    private static async Task PutAsync(HttpClient http, string value, string? context)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Key) { Content = new StringContent(value) };
        if (context is not null)
            request.Headers.Add("Quorum-Context", context);
        using var reply = await http.SendAsync(request, Cancellation);
        reply.EnsureSuccessStatusCode();
    }

    private async Task<WebApplication> StartProxyWithoutCacheControlAsync()
    {
        var builder = LoopbackServer.Create();
        builder.Services.AddHttpForwarder();
        var app = builder.Build();
        app.Use((http, next) =>
        {
            // The node would reject the proxy's origin.
            http.Request.Headers.Remove("Origin");
            http.Response.OnStarting(() => Task.FromResult(http.Response.Headers.Remove("Cache-Control")));
            return next(http);
        });
        app.UseRouting();

        // It stands for a node, so it adds no proxy's headers.
        app.MapForwarder("/{**path}", Cluster.Nodes[0].Spec.Http.ToString(), transforms => transforms.UseDefaultForwarders = false);
        await app.StartAsync(Cancellation);
        return app;
    }
}
