using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Compatibility with clients of Otter, Rackspace's autoscaler. They send X-Auth-Token, and follow links unchanged.</summary>
public sealed class OtterClientSpec : IAsyncLifetime
{
    private const string Group = """{"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0,"maxEntities":9},"launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i"}}},"scalingPolicies":[{"name":"up","cooldown":0,"type":"webhook","change":1}]}""";

    private HttpHost _host = null!;
    private HttpClient _http = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _host = await HttpHost.StartAsync(token: "secret");
        _http = _host.Client(HttpVersion.Version11);
        _http.DefaultRequestHeaders.Add("X-Auth-Token", "secret");
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task Links_are_whole_urls_that_can_be_called()
    {
        using var created = await _http.PostAsync("/v1.0/676873/groups", new StringContent(Group, Encoding.UTF8, "application/json"), Cancel);
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        Assert.True(created.Headers.Location!.IsAbsoluteUri);
        var group = await GetAsync(created.Headers.Location.AbsoluteUri);
        var policies = await GetAsync((string)group["group"]!["scalingPolicies_links"]![0]!["href"]!);
        var policy = (string)policies["policies"]![0]!["links"]![0]!["href"]!;
        using var hook = await _http.PostAsync($"{policy}webhooks", new StringContent("""[{"name":"w"}]""", Encoding.UTF8, "application/json"), Cancel);
        var capability = (string)JsonNode.Parse(await hook.Content.ReadAsStringAsync(Cancel))!["webhooks"]![0]!["links"]![1]!["href"]!;

        using var anybody = new HttpClient();
        using var executed = await anybody.PostAsync(new Uri(capability, UriKind.Absolute), content: null, Cancel);
        Assert.Equal(HttpStatusCode.Accepted, executed.StatusCode);
        Assert.Equal(1, (int)(await GetAsync($"{created.Headers.Location}state"))["group"]!["desiredCapacity"]!);
        var manifest = await GetAsync($"{created.Headers.Location}?webhooks=true");
        Assert.EndsWith("/webhooks/", (string)manifest["group"]!["scalingPolicies"]![0]!["webhooks_links"]![0]!["href"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Errors_use_otters_fields_and_name_the_resource()
    {
        const string Absent = "/v1.0/676873/groups/5154258e-d7b7-43a3-a8a9-708b66fae2a2";
        var error = await ErrorAsync(_http, HttpMethod.Get, $"{Absent}/state", HttpStatusCode.NotFound);
        Assert.Equal(["type", "code", "message", "details"], error.AsObject().Select(field => field.Key), StringComparer.Ordinal);
        Assert.Equal(("NoSuchScalingGroupError", 404, ""), ((string?)error["type"], (int)error["code"]!, (string?)error["details"]));
        Assert.Contains("5154258e-d7b7-43a3-a8a9-708b66fae2a2 of tenant 676873", (string?)error["message"], StringComparison.Ordinal);

        using var created = await _http.PostAsync("/v1.0/676873/groups", new StringContent(Group, Encoding.UTF8, "application/json"), Cancel);
        var group = created.Headers.Location!.AbsoluteUri;
        using var paused = await _http.PostAsync(new Uri($"{group}pause"), content: null, Cancel);
        error = await ErrorAsync(_http, HttpMethod.Post, $"{group}policies/up/execute", HttpStatusCode.Forbidden);
        Assert.Equal("GroupPausedError", (string?)error["type"]);
        Assert.Contains("resume", (string?)error["details"], StringComparison.Ordinal);

        // The token check runs before the group routes, and uses the same error format.
        using var stranger = _host.Client(HttpVersion.Version11);
        Assert.Equal("Unauthorized", (string?)(await ErrorAsync(stranger, HttpMethod.Post, "/v1.0/676873/groups", HttpStatusCode.Unauthorized))["type"]);
    }

    [Fact]
    public async Task Limits_are_returned_as_xml_on_request()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1.0/676873/limits");
        request.Headers.Add("Accept", "application/xml");
        using var response = await _http.SendAsync(request, Cancel);
        Assert.Equal("application/xml", response.Content.Headers.ContentType!.MediaType);
        Assert.Contains("""<limit name="maxGroups" value="1000" />""", await response.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    private static async Task<JsonNode> ErrorAsync(HttpClient http, HttpMethod method, string url, HttpStatusCode status)
    {
        using var request = new HttpRequestMessage(method, url);
        using var response = await http.SendAsync(request, Cancel);
        Assert.Equal(status, response.StatusCode);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancel))!["error"]!;
    }

    private async Task<JsonNode> GetAsync(string url) => JsonNode.Parse(await _http.GetStringAsync(new Uri(url, UriKind.Absolute), Cancel))!;
}
