using System.Net;
using System.Text.Json;
using ActorDist.Node.Configuration;
using ActorDist.Node.Tests.Commands;
using Xunit;

namespace ActorDist.Node.Tests.Access;

/// <summary>Who may use each route and command of a whole node with default settings.</summary>
[Slow]
[Collection<OnRunningNode>]
public sealed class ClosedNodeSpec(RunningNode withoutToken)
{
    private const string Token = "s3cret";

    /// <summary>Besides the dashboard's files. A webhook URL contains its own secret.</summary>
    private static readonly string[] OpenRoutes =
    [
        "GET /alive", "GET /caught-up", "GET /may-stop", "GET /openapi.json", "GET /openapi/x.json", "GET /ready",
        "GET /saved-run.html", "GET /v1.0/openapi.json", "POST /v1.0/execute/x/x",
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Outsiders.Signs), MemberType = typeof(Outsiders))]
    public async Task Without_a_token_no_route_serves_a_proxy(string sign)
    {
        var requests = RouteWalk.RequestsOf(withoutToken.Routes);
        requests.ForEach(request => Outsiders.Mark(request, sign));

        Assert.Empty(await ServedAsync(withoutToken, requests, HttpStatusCode.Forbidden));
    }

    [Fact]
    public async Task A_token_guards_every_command_and_every_route_except_probes_and_static_files()
    {
        using var folder = new TemporaryDirectory();
        await File.WriteAllTextAsync(folder["tokens"], Token, Cancel);
        await using var node = new RunningNode { Overrides = [$"actordist.token-file={HoconLayers.Quote(folder["tokens"])}"] };
        await node.InitializeAsync();

        Assert.Equal(OpenRoutes, await ServedAsync(node, RouteWalk.RequestsOf(node.Routes), HttpStatusCode.Unauthorized));
        Assert.Equal(["POST /v1.0/execute/x/x"], await ServedAsync(node, LookalikesOfOpenRoutes(node), HttpStatusCode.Unauthorized));
        await AssertNoCommandRunsAsync(node);

        using var proxied = new HttpRequestMessage(HttpMethod.Get, "/metrics");
        proxied.Headers.Authorization = new("Bearer", Token);
        Outsiders.Mark(proxied, "X-Forwarded-For");
        using var metrics = await node.Http.SendAsync(proxied, Cancel);
        Assert.Equal(HttpStatusCode.OK, metrics.StatusCode);
    }

    /// <summary>The routes of a tenant named "execute", and a path that another capability could add.</summary>
    private static IEnumerable<HttpRequestMessage> LookalikesOfOpenRoutes(RunningNode node) => RouteWalk.RequestsOf(node.Routes)
        .Where(request => request.RequestUri!.OriginalString.StartsWith("/v1.0/x/", StringComparison.Ordinal))
        .Select(request => new HttpRequestMessage(
            request.Method, request.RequestUri!.OriginalString.Replace("/v1.0/x/", "/v1.0/execute/", StringComparison.Ordinal)))
        .Append(new HttpRequestMessage(HttpMethod.Post, "/v1.0/execute/x/x"))
        .Append(new HttpRequestMessage(HttpMethod.Get, "/export.csv"));

    /// <summary>The requests that got neither the rejection nor one of the dashboard's files.</summary>
    private static async Task<string[]> ServedAsync(RunningNode node, IEnumerable<HttpRequestMessage> requests, HttpStatusCode rejection)
    {
        List<string> served = [];
        foreach (var request in requests)
        {
            using var reply = await node.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancel);
            var isPageFile = reply.Headers.ETag is not null && reply.Headers.Contains("Content-Security-Policy");
            if (reply.StatusCode != rejection && !isPageFile)
                served.Add($"{request.Method} {request.RequestUri!.AbsolutePath}");
        }

        return [.. served.Order(StringComparer.Ordinal)];
    }

    private static async Task AssertNoCommandRunsAsync(RunningNode node)
    {
        using var admitted = await RawClient.ConnectAsync(node.PbmPort);
        await admitted.SendAsync(JsonSerializer.Serialize(new { type = "hello", protocol = 1, token = Token }));
        var hello = (await admitted.ReadAsync())!.Value;
        var commands = (
            from palette in hello.GetProperty("palettes").EnumerateArray()
            from command in palette.GetProperty("commands").EnumerateArray()
            select new[] { palette.GetProperty("name").GetString(), command.GetProperty("name").GetString() }).ToList();
        Assert.True(commands.Count > 100, $"only {commands.Count} commands were found");

        foreach (var words in commands)
        {
            using var client = await RawClient.ConnectAsync(node.PbmPort);
            var run = JsonSerializer.Serialize(new { type = "run", id = 1, words });
            await client.SendAsync($"{JsonSerializer.Serialize(new { type = "hello", protocol = 1 })}\n{run}");
            var answer = (await client.ReadAsync())!.Value;
            Assert.Contains("the token is missing", answer.GetProperty("message").GetString(), StringComparison.Ordinal);
            Assert.Null(await client.ReadAsync());
        }
    }
}
