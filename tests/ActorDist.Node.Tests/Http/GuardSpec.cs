using System.Net;
using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Protects writes against cross-site requests and against clients without the token.</summary>
public sealed partial class GuardSpec : IAsyncLifetime
{
    private HttpHost _host = null!;
    private HttpClient _http = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _host = await HttpHost.StartAsync(token: "secret", faults: true);
        _http = _host.Client(HttpVersion.Version11);
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task Every_write_route_requires_the_token()
    {
        var changing = _host.Routes.Where(route => !route.StartsWith("GET ", StringComparison.Ordinal)).ToArray();
        Assert.True(changing.Length > 20, $"only {changing.Length} such routes were found");
        foreach (var route in changing.Where(route => !route.Contains("/v1.0/execute/", StringComparison.Ordinal)))
        {
            var (method, path) = (route[..route.IndexOf(' ', StringComparison.Ordinal)], route[(route.IndexOf(' ', StringComparison.Ordinal) + 1)..]);
            using var request = new HttpRequestMessage(new HttpMethod(method), Parameter().Replace(path, $"{Guid.Empty}"));
            using var response = await _http.SendAsync(request, Cancel);
            Assert.True(response.StatusCode == HttpStatusCode.Unauthorized, $"{route} was answered {(int)response.StatusCode} without the token");
        }
    }

    [Theory]
    [InlineData("Origin", "http://evil.example")]
    [InlineData("Origin", "null")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    public async Task A_cross_site_write_is_rejected(string header, string value)
    {
        Assert.Equal(HttpStatusCode.Forbidden, await SendAsync(HttpMethod.Put, header, value));
        // A cross-site read is allowed, because the browser hides the response from the other site.
        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(HttpMethod.Get, header, value));
    }

    [Fact]
    public async Task Writes_from_the_dashboard_and_from_non_browser_clients_are_accepted()
    {
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Put, "Origin", _http.BaseAddress!.GetLeftPart(UriPartial.Authority)));
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Put, "Sec-Fetch-Site", "same-origin"));
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Put, "X-Other", "1"));
    }

    [Theory]
    [InlineData("evil.example")]
    [InlineData("192.0.2.1")]
    public async Task A_loopback_listener_rejects_a_foreign_Host_header(string host)
    {
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(HttpMethod.Get, "Host", host));
        Assert.Equal(HttpStatusCode.MisdirectedRequest, await SendAsync(HttpMethod.Put, "Host", host));
    }

    [GeneratedRegex(@"\{[^}]*\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();

    private async Task<HttpStatusCode> SendAsync(HttpMethod method, string header, string value)
    {
        using var request = new HttpRequestMessage(method, method == HttpMethod.Get ? "v1/registers/none" : "v1/registers/some");
        if (method == HttpMethod.Put)
            request.Content = new StringContent("value");
        request.Headers.Authorization = new("Bearer", "secret");
        request.Headers.TryAddWithoutValidation(header, value);
        using var response = await _http.SendAsync(request, Cancel);
        return response.StatusCode;
    }
}
