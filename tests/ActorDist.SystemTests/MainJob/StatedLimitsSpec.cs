using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Sends inputs of exactly the sizes in docs/reference/limits.md, and of one byte more.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class StatedLimitsSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    private const int ValueBytes = 64 * 1024;

    public static TheoryData<string> Letters => ["x", "я", "語", "😀", "\""];

    [Theory]
    [MemberData(nameof(Letters))]
    public async Task A_register_takes_the_largest_key_and_value_through_every_interface(string letter)
    {
        var key = Text(letter, 503);
        var value = Text(letter, ValueBytes);
        var route = $"v1/registers/{Uri.EscapeDataString(key)}";
        using var client = new ClusterClient(new ClientOptions(Cluster.Nodes[1].Spec.Http));

        await PbmAsync("register", "put", "-k", key, await ValueFileAsync(value));
        Assert.Equal(value, await GetAsync(route));
        await DoneAsync(HttpMethod.Post, $"{route}/cas", NodeHttp.Json(new { Expected = value, Value = value }));
        await DoneAsync(HttpMethod.Put, route, new StringContent(value));
        await client.Registers.PutAsync(key, value, Cancellation);
        Assert.Equal(value, (string?)JsonNode.Parse(await PbmAsync("--json", "register", "get", "-k", key))!["value"]);

        await RejectedAsync("504 bytes of UTF-8, the limit is 503", HttpMethod.Put, $"{route}x", new StringContent("a"));
        await RejectedAsync("65536", HttpMethod.Put, route, new StringContent($"{value}x"));
    }

    [Theory]
    [MemberData(nameof(Letters))]
    public async Task A_quorum_object_takes_the_largest_key_and_value_through_every_interface(string letter)
    {
        var name = Text(letter, 512 - "lww/".Length);
        var value = Text(letter, ValueBytes);
        var route = $"v1/quorum/lww/{Uri.EscapeDataString(name)}";
        using var client = new ClusterClient(new ClientOptions(Cluster.Nodes[1].Spec.Http));

        await PbmAsync("quorum", "put", "-k", $"lww/{name}", await ValueFileAsync(value));
        Assert.Equal(value, await GetAsync(route));
        await DoneAsync(HttpMethod.Put, route, new StringContent(value));
        await client.Quorum.PutAsync("lww", name, Encoding.UTF8.GetBytes(value), cancellation: Cancellation);

        await RejectedAsync("513 bytes of UTF-8, the limit is 512", HttpMethod.Put, $"{route}x", new StringContent("a"));
        await RejectedAsync("65536", HttpMethod.Put, route, new StringContent($"{value}x"));
    }

    [Theory]
    [InlineData("x")]
    [InlineData("я")]
    public async Task A_transaction_writes_one_mebibyte(string letter)
    {
        var value = Text(letter, ValueBytes);
        Step[] puts = [.. Enumerable.Range(0, 16).Select(number => Step.Put($"limit-{letter}-{number}", value))];
        using var client = new ClusterClient(new ClientOptions(Cluster.Nodes[1].Spec.Http));

        await client.Transactions.RunAsync(new Transaction { Then = puts }, Cancellation);
        Assert.Equal(value, await GetAsync($"v1/registers/limit-{letter}-15"));

        var tooMany = Enumerable.Range(0, 17).Select(number => new { Put = $"limit-{number}", Value = number < 16 ? value : "x" });
        await RejectedAsync("1048576", HttpMethod.Post, "v1/transactions", NodeHttp.Json(new { Success = tooMany }));
    }

    [Fact]
    public async Task A_transaction_takes_31_registers_through_every_interface()
    {
        string[] keys = [.. Enumerable.Range(1, 32).Select(number => $"limit-counted-{number}")];
        using var client = new ClusterClient(new ClientOptions(Cluster.Nodes[1].Spec.Http));

        await client.Transactions.RunAsync(new Transaction { Then = [.. keys[..31].Select(key => Step.Increment(key))] }, Cancellation);
        await PbmAsync("txn", "run", "-t", string.Join("; ", keys[..31].Select(key => $"incr {key} 1")));
        await DoneAsync(HttpMethod.Post, "v1/transactions", Increments(keys[..31]));
        await RejectedAsync("32 registers, counting its name", HttpMethod.Post, "v1/transactions", Increments(keys));

        Assert.Equal("3", await GetAsync("v1/registers/limit-counted-31"));

        static HttpContent Increments(string[] keys) => NodeHttp.Json(new { Success = keys.Select(key => new { Increment = key }) });
    }

    [Theory]
    [MemberData(nameof(Letters))]
    public async Task A_recipe_takes_the_largest_value_and_contender_name(string letter)
    {
        var name = $"limit-{Guid.NewGuid():N}";
        var value = Text(letter, 960);
        await DoneAsync(HttpMethod.Post, $"v1/recipes/queue/{name}/put", NodeHttp.Json(new { Value = value }));
        await PbmAsync("recipe", "queue", "put", "-k", name, "-v", value);
        await RejectedAsync("960", HttpMethod.Post, $"v1/recipes/queue/{name}/put", NodeHttp.Json(new { Value = $"{value}x" }));

        var session = (await DoneAsync(HttpMethod.Post, "v1/recipes/sessions", NodeHttp.Json(new { LeaseMs = 10_000 }))).Text("session");
        var acquire = $"v1/recipes/lock/{name}/acquire";
        await RejectedAsync("64", HttpMethod.Post, acquire, NodeHttp.Json(new { Session = session, Name = Text(letter, 65) }));
        await DoneAsync(HttpMethod.Post, acquire, NodeHttp.Json(new { Session = session, Name = Text(letter, 64) }));
    }

    [Theory]
    [InlineData("x", 256)]
    [InlineData("я", 480)]
    [InlineData("😀", 480)]
    public async Task A_scaling_request_takes_the_longest_id(string letter, int bytes)
    {
        var route = $"v1/requests/{Uri.EscapeDataString(Text(letter, bytes))}";
        var request = new { GroupId = "stated-limits/ids", Change = 1 };
        await DoneAsync(HttpMethod.Put, route, NodeHttp.Json(request));
        await RejectedAsync($"the limit is {bytes}", HttpMethod.Put, $"{route}x", NodeHttp.Json(request));
    }

    [Theory]
    [InlineData("x")]
    [InlineData("+")]
    [InlineData("я")]
    [InlineData("😀")]
    public async Task A_group_takes_the_largest_launch_configuration(string letter)
    {
        const string Launch = """{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i","description":"@"}}}""";
        var groups = $"v1.0/limits-{Guid.NewGuid():N}/groups";
        var text = Text(letter, (16 * 1024) - Launch.Length + 1);

        await DoneAsync(HttpMethod.Post, groups, Group(text));

        var stored = JsonNode.Parse(await GetAsync($"{groups}/web/launch"))!;
        Assert.Equal(text, (string?)stored["launchConfiguration"]!["args"]!["server"]!["description"]);
        await RejectedAsync("has 16385 bytes; the limit is 16384", HttpMethod.Post, groups, Group($"{text}x"));

        static HttpContent Group(string description) => NodeHttp.Json(new
        {
            GroupConfiguration = new { Name = "web", Cooldown = 0, MinEntities = 0 },
            LaunchConfiguration = JsonNode.Parse(Launch.Replace("@", description, StringComparison.Ordinal)),
        });
    }

    /// <summary>Repeats a letter, and fills up to the exact size with ASCII.</summary>
    private static string Text(string letter, int bytes)
    {
        var size = Encoding.UTF8.GetByteCount(letter);
        return string.Concat(Enumerable.Repeat(letter, bytes / size)) + new string('x', bytes % size);
    }

    private async Task<string> ValueFileAsync(string value)
    {
        var file = Path.Combine(Home.Folder, "largest-value");
        await File.WriteAllTextAsync(file, value, Cancellation);
        return $"-v@{file}";
    }

    private Task<string> PbmAsync(params string[] words) => Cluster.PbmAsync(Cluster.Nodes[0], words);

    private async Task<string> GetAsync(string route) => (await DoneAsync(HttpMethod.Get, route, body: null)).BodyText;

    private async Task<Reply> DoneAsync(HttpMethod method, string route, HttpContent? body)
    {
        var reply = await SendAsync(method, route, body);
        Assert.True(reply.IsDone, $"{reply.Status} {reply.BodyText}");
        return reply;
    }

    private async Task RejectedAsync(string reason, HttpMethod method, string route, HttpContent body)
    {
        var reply = await SendAsync(method, route, body);
        Assert.InRange(reply.Status, 400, 499);
        Assert.Contains(reason, reply.BodyText, StringComparison.Ordinal);
    }

    private Task<Reply> SendAsync(HttpMethod method, string route, HttpContent? body)
    {
        var takesKey = method != HttpMethod.Get && !route.StartsWith("v1/requests/", StringComparison.Ordinal);
        var url = new Uri(Cluster.Nodes[0].Spec.Http, route);
        var key = takesKey ? $"{Guid.NewGuid()}" : null;
        return NodeHttp.SendAsync(method, url, body, RealCluster.Deadline, Cancellation, ("Idempotency-Key", key));
    }
}
