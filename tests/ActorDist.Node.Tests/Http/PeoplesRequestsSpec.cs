using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Requests as common tools send them. All HTTP APIs must apply the same rules.</summary>
public sealed class PeoplesRequestsSpec : IAsyncLifetime
{
    private const string Groups = "/v1.0/acme/groups";
    private const string Group = """{"groupConfiguration":{"name":"wäb","cooldown":0,"minEntities":0},"launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i"}}}}""";

    private HttpHost _host = null!;
    private HttpClient _http = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _host = await HttpHost.StartAsync();
        _http = _host.Client(HttpVersion.Version11);
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("utf-8", null, true)]
    [InlineData("utf-16", null, true)]
    [InlineData("utf-16", "application/json; charset=utf-8", true)]
    [InlineData("utf-16BE", null, true)]
    [InlineData("utf-32", null, true)]
    [InlineData("utf-16", "application/json; charset=\"utf-16\"", false)]
    [InlineData("iso-8859-1", "application/json; charset=ISO-8859-1", false)]
    [InlineData("windows-1252", "text/plain; charset=windows-1252", false)]
    [InlineData("utf-8", "application/x-www-form-urlencoded", false)]
    public async Task A_body_is_read_in_the_encoding_that_it_names(string encoding, string? type, bool isMarked)
    {
        var charset = CodePagesEncodingProvider.Instance.GetEncoding(encoding) ?? Encoding.GetEncoding(encoding);
        byte[] Bytes(string text) => [.. isMarked ? charset.GetPreamble() : [], .. charset.GetBytes(text)];
        var (status, group) = await SendAsync("POST", Groups, Bytes(Group), type);
        Assert.Equal((HttpStatusCode.Created, "wäb"), (status, (string?)group["group"]?["groupConfiguration"]?["name"]));
        (status, var counted) = await SendAsync("POST", "/v1/registers/hits/increment", Bytes("""{"delta":2}"""), type);
        Assert.Equal((HttpStatusCode.OK, 2), (status, (int?)counted["value"]));
    }

    [Theory]
    [InlineData("""{"delta":1,}""", "comma")]
    [InlineData("""{"delta":1,"delta":2}""", "uplicate")]
    [InlineData("""{"delta":""", "JSON")]
    [InlineData("""{"delta":1} x""", "after a single JSON value")]
    public async Task Invalid_json_is_rejected_with_a_reason_by_every_api(string body, string reason)
    {
        foreach (var path in (string[])["/v1/registers/hits/increment", Groups])
        {
            var (status, answer) = await SendAsync("POST", path, Encoding.UTF8.GetBytes(body), type: null);
            Assert.Equal(HttpStatusCode.BadRequest, status);
            Assert.Contains(reason, answer.ToString(), StringComparison.Ordinal);
        }

        var (unknown, charset) = await SendAsync("POST", Groups, "{}"u8.ToArray(), "application/json; charset=klingon");
        Assert.Equal(HttpStatusCode.BadRequest, unknown);
        Assert.Contains("klingon", charset.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Head_is_answered_as_get_without_a_body()
    {
        var group = (string)(await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null)).Body["group"]!["id"]!;
        await SendAsync("PUT", "/v1/registers/x", "value"u8.ToArray(), type: null);
        var routes = _host.Routes.Where(route => route.StartsWith("GET ", StringComparison.Ordinal)).Select(route => route[4..]
            .Replace("{tenant}", "acme", StringComparison.Ordinal).Replace("{groupId}", group, StringComparison.Ordinal)
            .Replace("{", "", StringComparison.Ordinal).Replace("}", "", StringComparison.Ordinal)).Append("/v1/registers/x").ToArray();
        Assert.True(routes.Length > 20);
        foreach (var route in routes)
        {
            using var get = await _http.SendAsync(new HttpRequestMessage(HttpMethod.Get, route), HttpCompletionOption.ResponseHeadersRead, Cancel);
            using var head = await _http.SendAsync(new HttpRequestMessage(HttpMethod.Head, route), Cancel);
            Assert.Equal((route, get.StatusCode, get.Content.Headers.ContentType), (route, head.StatusCode, head.Content.Headers.ContentType));
            Assert.Equal("", await head.Content.ReadAsStringAsync(Cancel));
        }
    }

    [Theory]
    [InlineData("force=True")]
    [InlineData("force=TRUE")]
    [InlineData("force=on")]
    public async Task Boolean_query_parameters_are_case_insensitive(string query)
    {
        var group = $"{Groups}/{(await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null)).Body["group"]!["id"]}";
        await SendAsync("POST", group + "/scale", """{"change":1}"""u8.ToArray(), type: null);
        Assert.Equal(HttpStatusCode.Forbidden, (await SendAsync("DELETE", group + "?force=False")).Status);
        Assert.Equal(HttpStatusCode.NoContent, (await SendAsync("DELETE", $"{group}?{query}")).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await SendAsync("GET", "/v1/quorum/a/b?sloppy=On&notfound-ok=TRUE")).Status);
    }

    [Fact]
    public async Task Paging_continues_after_deleted_items()
    {
        var ids = new List<string>();
        for (var i = 0; i < 5; i++)
            ids.Add((string)(await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null)).Body["group"]!["id"]!);
        await FollowAsync(Groups, "groups", ids);
        var group = $"{Groups}/{ids[4]}";
        var policies = (await SendAsync("POST", group + "/policies", Encoding.UTF8.GetBytes(List("""{"name":"p","cooldown":0,"type":"webhook","change":1}""")), type: null))
            .Body["policies"]!.AsArray().Select(policy => (string)policy!["id"]!).ToArray();
        await FollowAsync(group + "/policies", "policies", policies);
        var webhooks = (await SendAsync("POST", $"{group}/policies/{policies[4]}/webhooks", Encoding.UTF8.GetBytes(List("""{"name":"w"}""")), type: null))
            .Body["webhooks"]!.AsArray().Select(webhook => (string)webhook!["id"]!).ToArray();
        await FollowAsync($"{group}/policies/{policies[4]}/webhooks", "webhooks", webhooks);

        // An Otter client builds the marker itself, from the last ID that it saw.
        var behind = (await SendAsync("GET", $"{Groups}?limit=2&marker={ids[1]}")).Body["groups"]!.AsArray();
        Assert.Equal(ids.Skip(3), behind.Select(item => (string)item!["id"]!), StringComparer.Ordinal);

        static string List(string item) => $"[{string.Join(',', Enumerable.Repeat(item, 5))}]";
    }

    [Fact]
    public async Task History_and_servers_have_pages_too()
    {
        var group = $"{Groups}/{(await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null)).Body["group"]!["id"]}";
        for (var i = 0; i < 5; i++)
            await SendAsync("POST", group + "/converge");
        var all = (await SendAsync("GET", group + "/history")).Body["activities"]!.AsArray();
        Assert.Equal(6, all.Count);
        var seen = new JsonArray();
        for (var next = group + "/history?limit=4"; next is not null;)
        {
            var page = (await SendAsync("GET", next)).Body;
            Assert.InRange(page["activities"]!.AsArray().Count, 1, 4);
            foreach (var activity in page["activities"]!.AsArray())
                seen.Add(activity!.DeepClone());
            next = (string?)page["activities_links"]!.AsArray().FirstOrDefault()?["href"];
        }

        Assert.True(JsonNode.DeepEquals(all, seen), $"{all} and {seen}");
        Assert.Equal(HttpStatusCode.BadRequest, (await SendAsync("GET", group + "/servers?limit=x")).Status);
    }

    [Fact]
    public async Task A_cooldown_rejection_has_a_Retry_After_header()
    {
        var group = $"{Groups}/{(await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null)).Body["group"]!["id"]}";
        await SendAsync("POST", group + "/policies", """[{"name":"up","cooldown":3600,"type":"webhook","change":1}]"""u8.ToArray(), type: null);
        using var first = await _http.PostAsync(group + "/policies/up/execute", content: null, Cancel);
        Assert.Equal(HttpStatusCode.Accepted, first.StatusCode);
        using var second = await _http.PostAsync(group + "/policies/up/execute", content: null, Cancel);
        Assert.Equal(HttpStatusCode.Forbidden, second.StatusCode);
        Assert.InRange(second.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 3500, 3600);
    }

    [Fact]
    public async Task A_name_resolves_only_if_it_is_unique()
    {
        var created = await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null);
        var state = Uri.EscapeDataString("wäb") + "/state";
        Assert.Equal(HttpStatusCode.OK, (await SendAsync("GET", $"{Groups}/{state}")).Status);
        Assert.Equal("NoSuchScalingGroupError", (string?)(await SendAsync("GET", $"{Groups}/web/state")).Body["error"]!["type"]);
        await SendAsync("POST", Groups, Encoding.UTF8.GetBytes(Group), type: null);
        var (status, ambiguous) = await SendAsync("GET", $"{Groups}/{state}");
        Assert.Equal(HttpStatusCode.Conflict, status);
        Assert.Contains((string)created.Body["group"]!["id"]!, ambiguous.ToString(), StringComparison.Ordinal);

        var group = $"{Groups}/{created.Body["group"]!["id"]}";
        var twice = """[{"name":"up","cooldown":0,"type":"webhook","change":1},{"name":"up","cooldown":0,"type":"webhook","change":2},{"name":"down","cooldown":0,"type":"webhook","change":-1}]""";
        await SendAsync("POST", group + "/policies", Encoding.UTF8.GetBytes(twice), type: null);
        Assert.Equal(HttpStatusCode.Conflict, (await SendAsync("POST", group + "/policies/up/execute")).Status);
        await SendAsync("POST", group + "/policies/down/webhooks", """[{"name":"w"},{"name":"v"},{"name":"v"}]"""u8.ToArray(), type: null);
        Assert.Equal("w", (string?)(await SendAsync("GET", group + "/policies/down/webhooks/w")).Body["webhook"]!["name"]);
        Assert.Equal(HttpStatusCode.Conflict, (await SendAsync("GET", group + "/policies/down/webhooks/v")).Status);
        Assert.Equal("NoSuchWebhookError", (string?)(await SendAsync("GET", group + "/policies/down/webhooks/u")).Body["error"]!["type"]);
    }

    /// <summary>Reads a page of two items, deletes the second and third items, and follows the next link.</summary>
    private async Task FollowAsync(string path, string list, IReadOnlyList<string> ids)
    {
        var page = (await SendAsync("GET", path + "?limit=2")).Body;
        Assert.Equal(ids.Take(2), page[list]!.AsArray().Select(item => (string)item!["id"]!), StringComparer.Ordinal);
        foreach (var id in ids.Skip(1).Take(2))
            Assert.Equal(HttpStatusCode.NoContent, (await SendAsync("DELETE", $"{path}/{id}")).Status);
        page = (await SendAsync("GET", (string)page[list + "_links"]![0]!["href"]!)).Body;
        Assert.Equal(ids.Skip(3), page[list]!.AsArray().Select(item => (string)item!["id"]!), StringComparer.Ordinal);
    }

    private async Task<(HttpStatusCode Status, JsonNode Body)> SendAsync(string method, string path, byte[]? body = null, string? type = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path) { Content = body is null ? null : new ByteArrayContent(body) };
        if (type is not null)
            request.Content!.Headers.ContentType = MediaTypeHeaderValue.Parse(type);
        using var response = await _http.SendAsync(request, Cancel);
        var text = await response.Content.ReadAsStringAsync(Cancel);
        return (response.StatusCode, text.StartsWith('{') ? JsonNode.Parse(text)! : new JsonObject());
    }
}
