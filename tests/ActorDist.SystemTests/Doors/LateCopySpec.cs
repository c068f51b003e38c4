using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.MainJob;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>A request is rejected, its cause goes away, and then a copy of it arrives at another node.</summary>
[FullTier]
[Collection(nameof(ThreeNodes))]
public sealed class LateCopySpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private const string Up = """[{"name":"up","cooldown":0,"type":"webhook","change":1}]""";
    private const string Alarm = """[{"name":"alarm"}]""";
    private const string Web = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i"}}}}
        """;

    /// <summary>WholeApiSpec sends late copies to these, except that backups and traces have their own tests.</summary>
    private static readonly string[] DataRoutes =
    [
        "/v1.0", "/v1/requests", "/v1/registers", "/v1/transactions", "/v1/recipes", "/v1/quorum", "/v1/crdts", "/v1/documents",
        "/v1/backups", "/v1/traces",
    ];

    private readonly string _name = $"late-{Guid.NewGuid():N}";

    private string Groups => $"v1.0/{_name}/groups";

    /// <param name="existing">How many of the group, its policy and its webhook exist at first.</param>
    /// <param name="method">The request's method.</param>
    /// <param name="path">Its path below the group.</param>
    /// <param name="body">Its body.</param>
    [Theory]
    [InlineData(0, "DELETE", "?force=true", null)]
    [InlineData(0, "POST", "/scale", """{"change":2}""")]
    [InlineData(0, "POST", "/policies/up/execute", null)]
    [InlineData(1, "POST", "/policies/up/execute", null)]
    [InlineData(1, "DELETE", "/policies/up/webhooks/alarm", null)]
    [InlineData(2, "DELETE", "/policies/up/webhooks/alarm", null)]
    public async Task An_unknown_name_stays_unknown(int existing, string method, string path, string? body)
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        var policies = $"{Groups}/web/policies";
        (string Route, string Body)[] parts = [(Groups, Web), (policies, Up), ($"{policies}/up/webhooks", Alarm)];
        foreach (var part in parts[..existing])
            await http.OnceAsync("POST", part.Route, part.Body);
        var first = await http.SendAsync(method, $"{Groups}/web{path}", body, _name);
        foreach (var part in parts[existing..])
            await http.OnceAsync("POST", part.Route, part.Body);

        var copy = await http.SendAsync(method, $"{Groups}/web{path}", body, _name);

        Assert.Equal(404, first.Status);
        Assert.Equal(first, copy);
        Assert.Equal(0, await DesiredAsync(http));
        Assert.Equal(200, (await http.SendAsync("GET", $"{Groups}/web/policies/up/webhooks/alarm")).Status);
    }

    [Fact]
    public async Task An_unknown_name_stays_unknown_in_pbm()
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        var first = await ExecuteAsync(Cluster.Nodes[0]);
        await http.OnceAsync("POST", Groups, Web);
        await http.OnceAsync("POST", $"{Groups}/web/policies", Up);

        var copy = await ExecuteAsync(Cluster.Nodes[1]);

        Assert.All([first, copy], run => Assert.Contains("There is no group", run.Output + run.Error, StringComparison.Ordinal));
        Assert.Equal(0, await DesiredAsync(http));

        Task<Script.Result> ExecuteAsync(NodeProcess node) => Script.RunAsync(
            "scripts/pbm", Path.GetTempPath(), $"{NodeSpec.Loopback}:{node.Spec.PbmPort}",
            "autoscale", "execute", "-g", $"{_name}/web", "-p", "up", "-k", _name);
    }

    [Theory]
    [InlineData("POST", "v1.0/@/groups/web/scale", """{"change":2}""")]
    [InlineData("PUT", "v1/requests/@", """{"groupId":"@/web","change":2}""")]
    public async Task An_ambiguous_name_stays_ambiguous(string method, string route, string body)
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        await http.OnceAsync("POST", Groups, Web);
        var twin = await http.OnceAsync("POST", Groups, Web);
        var first = await http.SendAsync(method, Fill(route), Fill(body), _name);
        await http.OnceAsync("DELETE", $"{Groups}/{twin.Json()["group"]!["id"]}");

        var copy = await http.SendAsync(method, Fill(route), Fill(body), _name);

        Assert.Contains("2 groups are called", first.Body, StringComparison.Ordinal);
        Assert.Equal([409, 409], [first.Status, copy.Status]);
        Assert.Equal(0, await DesiredAsync(http));

        string Fill(string text) => text.Replace("@", _name, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_take_that_waited_in_vain_takes_no_later_item()
    {
        const string Wait = """{"waitMs":200}""";
        using var http = new KeyedDoor(Cluster.Nodes);
        var queue = $"v1/recipes/queue/{_name}";
        var first = await http.SendAsync("POST", $"{queue}/take", Wait, _name);
        await http.OnceAsync("POST", $"{queue}/put", """{"value":"milk"}""");

        var copy = await http.SendAsync("POST", $"{queue}/take", Wait, _name);

        Assert.Equal([404, 404], [first.Status, copy.Status]);
        Assert.Equal("milk", (string?)(await http.OnceAsync("POST", $"{queue}/take", Wait)).Json()["value"]);
    }

    [Fact]
    public async Task A_transaction_with_a_changed_read_does_not_commit_once_the_register_is_absent_again()
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        var register = $"v1/registers/{_name}";
        var body = $$"""{"read":[{"key":"{{_name}}","version":0}],"success":[{"put":"{{_name}}","value":"late"}]}""";
        var key = $"actordist-auto..{_name}";
        await http.OnceAsync("PUT", register, "taken");
        var first = await http.SendAsync("POST", "v1/transactions", body, key);
        await http.OnceAsync("DELETE", register);

        var copy = await http.SendAsync("POST", "v1/transactions", body, key);

        Assert.Equal(412, first.Status);
        Assert.Equal(first, copy);
        Assert.Equal(404, (await http.SendAsync("GET", register)).Status);
    }

    [Fact]
    public async Task A_rejected_transaction_never_commits_under_its_name_but_one_with_new_reads_does()
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        var register = $"v1/registers/{_name}";
        var steps = $$"""[{"increment":"{{_name}}","delta":10}]""";
        await http.OnceAsync("PUT", register, "taken");
        var first = await TransactAsync(version: 0);
        var retry = await TransactAsync(version: 0);
        await http.OnceAsync("DELETE", register);

        var copy = await TransactAsync(version: 0);

        Assert.Equal([412, 412, 422], [first.Status, retry.Status, copy.Status]);
        Assert.Contains("new name", copy.Body, StringComparison.Ordinal);
        Assert.Equal(404, (await http.SendAsync("GET", register)).Status);
        Assert.Equal(404, (await http.SendAsync("GET", $"v1/transactions/{_name}")).Status);

        var created = await http.OnceAsync("POST", $"{register}/increment");
        var next = await TransactAsync((long)created.Json()["version"]!);
        var lateCopy = await TransactAsync(version: 0);

        Assert.Equal([200, 200], [next.Status, lateCopy.Status]);
        Assert.Equal("11", (await http.SendAsync("GET", register)).Body);

        Task<KeyedDoor.Answer> TransactAsync(long version) => http.SendAsync(
            "POST",
            "v1/transactions",
            $$"""{"name":"{{_name}}","read":[{"key":"{{_name}}","version":{{version}}}],"success":{{steps}} }""");
    }

    [Fact]
    public async Task A_late_copy_does_not_change_the_log_level_again()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        var original = await http.SendAsync("GET", "v1/log/level");
        await http.OnceAsync("PUT", "v1/log/level", """{"level":"error"}""");
        await http.SendAsync("PUT", "v1/log/level", original.Body);

        await http.AllAreAnsweredTheSameAsync();

        Assert.DoesNotContain("error", original.Body, StringComparison.Ordinal);
        Assert.Equal(original, await http.SendAsync("GET", "v1/log/level"));
    }

    /// <summary>The bodies are invalid and the member is unknown, so the cluster stays as it is. Only a stored key can cause 422.</summary>
    [Fact]
    public async Task Every_administration_route_stores_its_key_for_all_nodes()
    {
        using var http = new KeyedDoor(Cluster.Nodes);
        var paths = (await http.SendAsync("GET", "openapi.json")).Json()["paths"]!.AsObject()
            .Where(path => !DataRoutes.Any(prefix => path.Key.StartsWith(prefix, StringComparison.Ordinal)))
            .ToList();
        Assert.Contains(paths, path => path.Key is "/v1/replicas");

        foreach (var (path, operations) in paths)
        {
            var route = path[1..].Replace("{address}", "nobody", StringComparison.Ordinal);
            var isKeyUsed = false;
            foreach (var (method, body) in WritesOf(operations!.AsObject()))
            {
                var malformed = await http.SendAsync(method, route, body, key: new string('k', 257));
                var answer = await http.SendAsync(method, route, body, _name);

                Assert.True(malformed.Body.Contains("Idempotency-Key", StringComparison.Ordinal), $"{malformed}");
                Assert.True(isKeyUsed == (answer.Status == 422), $"{answer}");
                isKeyUsed = true;
            }
        }

        static IEnumerable<(string Method, string? Body)> WritesOf(JsonObject operations) =>
            from operation in operations
            where operation.Key is not "get"
            from body in operation.Value!["requestBody"] is null ? (string?[])[null] : ["first", "other"]
            select (operation.Key.ToUpperInvariant(), body);
    }

    [Theory]
    [InlineData("alive")]
    [InlineData("v1/registers/absent")]
    [InlineData("no-such-route")]
    public async Task Every_response_has_the_epoch_and_the_clock(string route)
    {
        var url = new Uri(Cluster.Nodes[0].Spec.Http, route);

        await Eventually.HoldsAsync(async () =>
        {
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, url, body: null, RealCluster.Deadline, Cancellation);
            return reply.Headers.ContainsKey("Idempotency-Epoch") && reply.Headers.ContainsKey("Idempotency-Clock");
        });
    }

    private async Task<int?> DesiredAsync(KeyedDoor http) =>
        (int?)(await http.SendAsync("GET", $"{Groups}/web/state")).Json()["group"]?["desiredCapacity"];
}
