using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>The writes that another member's page may send. The node's second name, localhost, stands for that member.</summary>
public sealed partial class MemberOriginSpec(RunningNode node) : IClassFixture<RunningNode>
{
    private string Member => $"http://localhost:{node.Http.BaseAddress!.Port}";

    [Fact]
    public async Task The_page_of_a_member_may_send_only_the_writes_of_the_editor()
    {
        string[] expected = ["POST /v1/documents/text/cursors", "POST /v1/documents/text/edits", "PUT /v1/crdts/text/text"];

        Assert.Equal(expected, await AdmittedWritesAsync(Member), StringComparer.Ordinal);
    }

    [Fact]
    public async Task Another_site_may_send_no_write() => Assert.Empty(await AdmittedWritesAsync("http://other.invalid"));

    [GeneratedRegex(@"\{[^}]*\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();

    /// <summary>Tries every writing route, and checks that its preflight request gets the same decision.</summary>
    private async Task<List<string>> AdmittedWritesAsync(string origin)
    {
        var writes =
            from endpoint in node.Routes.DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            where method is not "GET"
            select (Method: method, Path: Parameter().Replace(endpoint.RoutePattern.RawText!, "text"));
        List<string> admitted = [];
        foreach (var (method, path) in writes.Distinct())
        {
            using var preflight = await SendAsync(HttpMethod.Options, path, origin, askedMethod: method);
            using var reply = await SendAsync(new HttpMethod(method), path, origin, askedMethod: null);
            var isAdmitted = reply.StatusCode != HttpStatusCode.Forbidden;
            Assert.True(isAdmitted == preflight.Headers.Contains("Access-Control-Allow-Origin"), $"{method} {path}");
            if (isAdmitted)
                admitted.Add($"{method} {path}");
        }

        return [.. admitted.Order(StringComparer.Ordinal)];
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, string origin, string? askedMethod)
    {
        using var request = new HttpRequestMessage(method, path) { Headers = { { "Origin", origin }, { "Sec-Fetch-Site", "cross-site" } } };
        if (askedMethod is not null)
            request.Headers.Add("Access-Control-Request-Method", askedMethod);
        return await node.Http.SendAsync(request, TestContext.Current.CancellationToken);
    }
}
