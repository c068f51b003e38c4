using System.Net;
using Xunit;

namespace ActorDist.Node.Tests.Http;

[Slow]
[Collection<OnRunningNode>]
public sealed class CacheSpec(RunningNode node)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_route_gives_a_cacheable_answer()
    {
        var requests = RouteWalk.RequestsOf(node.Routes);

        Assert.Contains(requests, request => request.RequestUri!.OriginalString is "/metrics");
        await RouteWalk.AssertNotCacheableAsync(node.Http, requests);
    }

    [Fact]
    public Task A_request_that_reaches_no_route_gets_no_cacheable_answer() => RouteWalk.AssertNotCacheableAsync(
        node.Http,
        [
            new(HttpMethod.Get, "/no/such/route"),
            new(HttpMethod.Get, "/v1/transactions"),
            new(HttpMethod.Get, "/alive") { Headers = { Host = "shop.example" } },
            new(HttpMethod.Get, "/alive") { Headers = { { "Cluster-Id", "another" } } },
        ]);

    [Fact]
    public async Task Siblings_are_not_cacheable()
    {
        const string Key = "/v1/quorum/cart/alice";
        foreach (var value in (string[])["milk", "bread"])
        {
            using var body = new StringContent(value);
            using var written = await node.Http.PutAsync(Key, body, Cancel);
            written.EnsureSuccessStatusCode();
        }

        using var siblings = await node.Http.GetAsync(Key, Cancel);

        Assert.Equal((HttpStatusCode.MultipleChoices, "no-store"), (siblings.StatusCode, siblings.Headers.CacheControl?.ToString()));
    }
}
