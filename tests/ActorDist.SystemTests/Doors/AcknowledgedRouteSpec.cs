using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>Acknowledged keys through HTTP and the default client.</summary>
[FullTier]
public sealed class AcknowledgedRouteSpec() : ClusterTest(RealCluster.Of(3, Downing.Off))
{
    /// <summary>More writes than a register keeps records of other keys.</summary>
    private const int Writes = 40;

    private readonly string _client = $"{Random.Shared.NextInt64():x}";

    [Fact]
    public async Task A_default_client_needs_one_register_operation_per_write_on_an_old_register()
    {
        const int Measured = 500;
        using var http = new KeyedDoor(Home.Nodes);
        using var client = new ClusterClient(new ClientOptions(Home.Nodes[0].Spec.Http));
        for (var i = 0; i < Writes; i++)
            await http.OnceAsync("POST", "v1/registers/old/increment");
        await NextKeyAsync();
        var before = await CountOperationsAsync(http);

        for (var i = 1; i <= Measured; i++)
            Assert.Equal(Writes + i, await client.Registers.IncrementAsync("old", 1, Cancellation));

        // The nodes also read registers in the background. An archived record would make it three operations per write.
        var operations = 0.0;
        await Eventually.HoldsAsync(async () => (operations = await CountOperationsAsync(http) - before) >= Measured);
        Assert.InRange(operations, Measured, 2 * Measured);
    }

    [Fact]
    public async Task Locks_and_groups_replay_an_open_call_and_reject_an_acknowledged_one()
    {
        using var http = new KeyedDoor(Home.Nodes);
        var group = await new GroupClient(Home.Nodes[0].Spec.Http, "acks").CreateAsync("web", 100, [], await NextKeyAsync(), Cancellation);
        var opened = await http.SendAsync("POST", "v1/recipes/sessions", """{"leaseMs":120000}""");
        var session = $$"""{"session":"{{opened.Json()["session"]}}"}""";
        (string Route, string Body)[] calls =
        [
            ($"v1.0/acks/groups/{group.Id}/scale", """{"change":1}"""),
            ("v1/recipes/lock/door/acquire", session),
            ($"v1.0/acks/groups/{group.Id}/scale", """{"change":2}"""),
            ("v1/recipes/lock/door/release", session),
        ];
        List<string> keys = [];
        foreach (var (route, body) in calls)
        {
            keys.Add(await NextKeyAsync());
            var first = await http.SendAsync("POST", route, body, keys[^1]);
            Assert.True(first.Status < 300, first.ToString());
            Assert.Equal(first, await http.SendAsync("POST", route, body, keys[^1]));
        }

        foreach (var (call, key) in calls.Zip(keys).Take(2))
            Assert.Equal(503, (await http.SendAsync("POST", call.Route, call.Body, key)).Status);

        var state = await http.SendAsync("GET", $"v1.0/acks/groups/{group.Id}/state");
        Assert.Contains("\"desiredCapacity\":3,", state.Body, StringComparison.Ordinal);
        Assert.Equal(200, (await http.SendAsync("POST", calls[1].Route, session)).Status);
    }

    [Theory]
    [InlineData("actordist-auto.0.ack.c1.5", null)]
    [InlineData("actordist-auto..ack.c1.5.5", null)]
    [InlineData("actordist-auto.0.ack.shop.5.5", null)]
    [InlineData("actordist-auto.0.ack.c1.5.6", null)]
    [InlineData("actordist-auto.0.ack.c1.0.0", null)]
    [InlineData("actordist-auto.0.ack.c1.99999999999999999999.5", null)]
    [InlineData("actordist-auto.0.ack.c1.5.5", "7")]
    [InlineData("actordist-auto.0.ack.c1.5.5", "7.6")]
    public async Task A_malformed_key_or_report_gets_400_and_is_named(string key, string? progress)
    {
        var reply = await PutAsync(key, progress);

        Assert.Equal(400, reply.Status);
        Assert.Contains($"'{progress ?? key}'", reply.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_acknowledged_key_as_the_name_of_a_transaction_gets_400()
    {
        using var http = new KeyedDoor(Home.Nodes);
        var body = $$"""{"name":"{{await NextKeyAsync()}}","success":[{"put":"named","value":"x"}]}""";

        var answer = await http.SendAsync("POST", "v1/transactions", body);

        Assert.Equal(400, answer.Status);
        Assert.Contains("Idempotency-Key", answer.Body, StringComparison.Ordinal);
    }

    private async Task<double> CountOperationsAsync(KeyedDoor http)
    {
        var pages = await Task.WhenAll(Home.Nodes.Select(_ => http.SendAsync("GET", "metrics")));
        var samples = pages.SelectMany(page => PrometheusText.Parse(page.Body).Samples);
        return samples.Where(sample => sample.Name is "actordist_register_operation_duration_seconds_count").Sum(sample => sample.Value);
    }

    /// <summary>A key that acknowledges all earlier ones. A node sends the epoch only once it has read it.</summary>
    private async Task<string> NextKeyAsync()
    {
        IReadOnlyDictionary<string, string> headers = null!;
        await Eventually.HoldsAsync(async () =>
        {
            headers = (await PutAsync("actordist-auto..hello", progress: null)).Headers;
            return headers.ContainsKey("Idempotency-Epoch") && headers.ContainsKey("Idempotency-Clock");
        });
        var number = headers["Idempotency-Clock"];
        return $"actordist-auto.{headers["Idempotency-Epoch"]}.ack.{_client}.{number}.{number}";
    }

    private Task<Reply> PutAsync(string key, string? progress) => NodeHttp.SendAsync(
        HttpMethod.Put, new Uri(Home.Nodes[0].Spec.Http, "v1/registers/hello"), body: null, RealCluster.Deadline, Cancellation,
        ("Idempotency-Key", key), ("Idempotency-Progress", progress));
}
