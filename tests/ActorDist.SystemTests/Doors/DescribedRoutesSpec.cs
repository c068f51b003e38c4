using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>
/// Sends an invalid value for each parameter in the OpenAPI document. The error must name the parameter, which proves that the node
/// reads it.
/// </summary>
[FullTier]
public sealed class DescribedRoutesSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const string Groups = "/v1.0/{tenant}/groups";
    private const string Launch = """{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i"}}}""";
    private const string Policy = """{"name":"up","cooldown":0,"type":"webhook","change":1}""";
    private const string NewGroup = $$"""{"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0},"launchConfiguration":{{Launch}},"scalingPolicies":[{{Policy}}]}""";
    private static readonly string Nonsense = new('x', 300);

    /// <summary>Parameters that accept any value.</summary>
    private static readonly string[] Free = ["marker"];

    /// <summary>The bodies that these routes require. Without one, a request is rejected before its parameters are checked.</summary>
    private static readonly Dictionary<string, string> Bodies = new(StringComparer.Ordinal)
    {
        ["/v1/registers/{key}/cas"] = """{"expected":"a","value":"b"}""",
        ["/v1/requests/{requestId}"] = """{"groupId":"web","change":1}""",
        ["/v1/crdts/{type}/{name}"] = """{"act":"inc"}""",
        ["/v1/documents/{name}/edits"] = """{"revision":"9f0c.12","index":0,"delete":0,"insert":"x","session":"a1"}""",
        ["/v1/faults/node"] = """{"rules":[]}""",
        ["/v1/faults/node/clock"] = """{"skew":"0s"}""",
        ["/v1/faults/node/process"] = """{"fault":"pause","for":"1ms"}""",
        [Groups] = NewGroup,
        [Groups + "/{groupId}/config"] = """{"name":"web","cooldown":0,"minEntities":0,"maxEntities":5,"metadata":{}}""",
        [Groups + "/{groupId}/launch"] = Launch,
        [Groups + "/{groupId}/scale"] = """{"change":1}""",
        [Groups + "/{groupId}/policies"] = $"[{Policy}]",
        [Groups + "/{groupId}/policies/{policyId}"] = Policy,
        [Groups + "/{groupId}/policies/{policyId}/webhooks"] = """[{"name":"w"}]""",
        [Groups + "/{groupId}/policies/{policyId}/webhooks/{webhookId}"] = """{"name":"w","metadata":{}}""",
    };

    [Fact]
    public async Task Should_honour_every_parameter_that_the_document_has()
    {
        var node = Cluster.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http, Timeout = TimeSpan.FromSeconds(20) };
        http.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        var tenant = $"tenant-{Guid.NewGuid():N}";
        await SendAsync(http, "POST", $"/v1.0/{tenant}/groups", NewGroup);
        await SendAsync(http, "POST", $"/v1.0/{tenant}/groups/web/policies/up/webhooks", """[{"name":"w"}]""");
        await SendAsync(http, "PUT", "/v1/crdts/pncounter/described");
        await SendAsync(http, "PUT", "/v1/quorum/described/key", "value");
        using var seen = await http.GetAsync("/v1/quorum/described/key", Cancellation);
        var context = seen.Headers.GetValues("Quorum-Context").Single();

        var document = JsonNode.Parse(await http.GetStringAsync("/openapi.json", Cancellation))!;
        var (faults, count) = (new List<string>(), 0);
        foreach (var (path, item) in document["paths"]!.AsObject())
        {
            foreach (var (method, operation) in item!.AsObject())
            {
                foreach (var parameter in operation!["parameters"]?.AsArray().Select(Resolved).Where(one => (string?)one["in"] is not "path" && !Free.Contains((string)one["name"]!)) ?? [])
                {
                    var name = (string)parameter["name"]!;

                    // Any name is a valid position in a listing. RegisterApiSpec checks their effect.
                    if (path is "/v1/registers" or "/v1/recipes/{kind}" && name is "prefix" or "after")
                        continue;
                    var isQuery = (string?)parameter["in"] is "query";
                    var (status, answer) = await SendAsync(
                        http, method, Filled(path) + (isQuery ? $"?{name}={Nonsense}" : ""), method is "get" or "delete" ? null : Bodies.GetValueOrDefault(path),
                        isQuery ? [] : name is "Quorum-Session" ? [("Quorum-Context", context), (name, Nonsense)] : [(name, Nonsense)]);
                    Expect(path, method, name, status, answer, name.Split('-')[^1]);
                }

                foreach (var (name, _) in operation["requestBody"]?["content"]?["application/json"]?["schema"]?["properties"]?.AsObject() ?? [])
                {
                    // The groups' bodies follow Otter's schemas, which have specs of their own.
                    if (path.StartsWith("/v1.0/", StringComparison.Ordinal))
                        continue;
                    foreach (var nonsense in (string[])["[[]]", "[null]"])
                    {
                        var (status, answer) = await SendAsync(http, method, Filled(path), $$"""{"{{name}}":{{nonsense}}}""");
                        Expect(path, method, name, status, answer, name);
                    }
                }
            }
        }

        Assert.True(faults.Count == 0, string.Join(Environment.NewLine, faults));
        Assert.True(count > 150, $"only {count} parameters were tried");

        void Expect(string path, string method, string name, HttpStatusCode status, string answer, string word)
        {
            count++;
            if ((int)status is < 400 or >= 500 || !answer.Contains(word, StringComparison.OrdinalIgnoreCase))
                faults.Add($"{method} {path}: {name} was answered {(int)status} {answer[..Math.Min(200, answer.Length)]}");
        }

        JsonNode Resolved(JsonNode? parameter) =>
            (string?)parameter!["$ref"] is { } reference ? document["components"]!["parameters"]![reference[(reference.LastIndexOf('/') + 1)..]]! : parameter;

        string Filled(string path)
        {
            (string Part, string Value)[] values =
            [
                ("tenant", tenant), ("groupId", "web"), ("policyId", "up"), ("webhookId", "w"), ("serverId", "s"), ("version", "1"), ("capability", new string('0', 64)),
                ("key", "key"), ("bucket", "described"), ("requestId", "r"), ("kind", "lock"), ("operation", "acquire"), ("session", "n1-1-1.1"),
                ("address", node.Name), ("type", "pncounter"), ("name", path.StartsWith("/cluster/", StringComparison.Ordinal) ? "request" : path.Contains("documents", StringComparison.Ordinal) ? "text" : "described"),
            ];
            return values.Aggregate(path, (filled, value) => filled.Replace($"{{{value.Part}}}", value.Value, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Should_show_every_route_on_a_page_without_external_requests()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(new Uri(Cluster.Nodes[0].Spec.Http, "api"));
        await page.WaitForFunctionAsync("() => document.querySelectorAll('.operation').length > 70");
        await page.FillAsync("#find", "Quorum-Context");
        await page.WaitForFunctionAsync("() => document.querySelectorAll('.operation:not([hidden])').length === 2");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));
        Assert.Empty(browser.Complaints);
    }

    private static async Task<(HttpStatusCode Status, string Answer)> SendAsync(
        HttpClient http, string method, string path, string? body = null, params IReadOnlyList<(string Name, string Value)> headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method.ToUpperInvariant()), path);
        if (body is not null)
            request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Cancellation);
        return (response.StatusCode, response.IsSuccessStatusCode ? "" : await response.Content.ReadAsStringAsync(Cancellation));
    }
}
