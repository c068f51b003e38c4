using System.Net;
using ActorDist.Node.Capabilities.Autoscale;
using ActorDist.Node.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>
/// Requests as reverse proxies forward them. nginx sends the upstream's host or $host, and Caddy sends the browser's Host header.
/// </summary>
public sealed class PublicUrlSpec : IAsyncLifetime
{
    private WebApplication _app = null!;
    private HttpClient _http = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _app = LoopbackServer.Create(kestrel => kestrel.ListenHttp(LoopbackServer.Free, LoopbackServer.Free)).Build();
        _app.UseOriginGuard(IPAddress.Loopback, new Uri("https://scaling.example:8443"));
        _app.Run(http =>
        {
            OtterAnswer.Locate(http, "/v1.0/acme");
            return http.Response.WriteAsync("served", http.RequestAborted);
        });
        _http = await _app.StartWithClientAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task Should_start_absolute_links_with_the_public_url()
    {
        _http.DefaultRequestHeaders.Add("X-Auth-Token", "any");
        using var answer = await _http.GetAsync("/", Cancel);
        Assert.Equal(new Uri("https://scaling.example:8443/v1.0/acme"), answer.Headers.Location);
    }

    [Theory]
    [InlineData(null, "https://scaling.example:8443", HttpStatusCode.OK)]
    [InlineData("scaling.example", "https://scaling.example:8443", HttpStatusCode.OK)]
    [InlineData("scaling.example:8443", "https://scaling.example:8443", HttpStatusCode.OK)]
    [InlineData("scaling.example", null, HttpStatusCode.OK)]
    [InlineData("scaling.example", "https://evil.example", HttpStatusCode.Forbidden)]
    [InlineData(null, "https://evil.example", HttpStatusCode.Forbidden)]
    [InlineData("evil.example", null, HttpStatusCode.MisdirectedRequest)]
    public async Task Writes_are_accepted_only_for_the_public_host_and_origin(string? host, string? origin, HttpStatusCode status)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/");
        request.Headers.Host = host;
        if (origin is not null)
            request.Headers.Add("Origin", origin);
        using var answer = await _http.SendAsync(request, Cancel);
        Assert.Equal(status, answer.StatusCode);
    }
}
