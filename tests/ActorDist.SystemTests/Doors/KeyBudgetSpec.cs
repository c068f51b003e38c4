using ActorDist.Client;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>A node that has reached its limit of idempotency keys.</summary>
[FullTier]
public sealed class KeyBudgetSpec() : ClusterTest(RealCluster.Of(1, Downing.Off, "actordist.idempotency.max-keys=4"))
{
    private const string Transfer = """{"success":[{"increment":"a","delta":1},{"increment":"b","delta":-1}]}""";
    private const string Increment = """{"act":"inc"}""";

    [Fact]
    public async Task Should_let_a_default_client_write_although_the_limit_is_reached()
    {
        using var door = new KeyedDoor(Home.Nodes);
        for (var i = 0; i < 4; i++)
            await door.OnceAsync("POST", "v1/transactions", Transfer);
        using var client = new ClusterClient(new ClientOptions(Home.Nodes[0].Spec.Http));

        for (var i = 1; i <= 100; i++)
        {
            await client.Transactions.RunAsync(new Transaction { Then = [Step.Increment("c"), Step.Increment("d")] }, Cancellation);
            Assert.Equal(2 * i, await client.Registers.IncrementAsync("c", 1, Cancellation));
        }

        await Eventually.HoldsAsync(async () =>
        {
            var metrics = PrometheusText.Parse((await door.SendAsync("GET", "metrics")).Body);
            return (metrics.Value("actordist_idempotency_keys"), metrics.Value("actordist_idempotency_short_lived_keys")) is (4, >= 100);
        });
    }

    [Fact]
    public async Task New_clients_write_a_register_that_is_full_of_ordinary_keys()
    {
        using var door = new KeyedDoor(Home.Nodes);
        var sum = 0;
        while (sum < 1000 && (await door.SendAsync("POST", "v1/registers/visits/increment", key: $"{sum}")).Status == 200)
            sum++;
        Assert.InRange(sum, 24, 999);

        var options = new ClientOptions(Home.Nodes[0].Spec.Http);
        for (var call = 0; call < 40; call++)
        {
            using var client = new ClusterClient(options);
            Assert.Equal(++sum, await client.Registers.IncrementAsync("visits", 1, Cancellation));
        }

        // A large request has a plain short-lived key.
        using var uploader = new ClusterClient(options);
        for (var call = 0; call < 40; call++)
            Assert.Equal(++sum, await uploader.Registers.PutAsync("visits", new byte[20_000], Cancellation));
    }

    [Fact]
    public async Task Should_refuse_new_keys_and_replay_old_ones()
    {
        using var door = new KeyedDoor(Home.Nodes);
        await door.OnceAsync("POST", "v1/registers/hits/increment");
        await door.OnceAsync("POST", "v1/crdts/pncounter/likes", Increment);
        await door.OnceAsync("PUT", "v1/quorum/cart/alice", "milk");

        // A retry does not count against the limit.
        await door.AllAreAnsweredTheSameAsync();
        await door.OnceAsync("POST", "v1/recipes/sessions");
        Assert.Equal(200, (await door.SendAsync("POST", "v1/transactions", Transfer, "rent")).Status);

        await IsRefusedAsync("POST", "v1/crdts/pncounter/likes", Increment);
        await IsRefusedAsync("PUT", "v1/quorum/cart/alice", "tea");
        await IsRefusedAsync("POST", "v1/recipes/sessions", "{}");
        await IsRefusedAsync("POST", "v1/transactions", Transfer);

        // A register stores some keys itself, so they do not count against the limit at first.
        var done = 1;
        while (done < 1000 && (await door.SendAsync("POST", "v1/registers/hits/increment", key: $"{done}")).Status == 200)
            done++;
        await IsRefusedAsync("POST", "v1/registers/hits/increment", body: null);

        var health = (await door.SendAsync("GET", "v1/health")).Json();
        Assert.All(health["services"]!.AsObject(), service => Assert.Equal("partial", (string?)service.Value));

        await door.AllAreAnsweredTheSameAsync();
        Assert.True((bool?)(await door.SendAsync("POST", "v1/transactions", Transfer, "rent")).Json()["repeated"]);
        Assert.Equal($"{done}", (await door.SendAsync("GET", "v1/registers/hits")).Body);
        Assert.Equal("1", (await door.SendAsync("GET", "v1/registers/a")).Body);
        Assert.Equal("milk", (await door.SendAsync("GET", "v1/quorum/cart/alice")).Body);
        Assert.Equal(1, (int?)(await door.SendAsync("GET", "v1/crdts/pncounter/likes")).Json()["value"]);

        async Task IsRefusedAsync(string method, string route, string? body)
        {
            var answer = await door.SendAsync(method, route, body, "new");
            Assert.True(answer.Status == 503 && answer.Body.Contains("actordist.idempotency.max-keys", StringComparison.Ordinal), answer.ToString());
            Assert.Equal("failed", (string?)answer.Json()["outcome"]);
        }
    }
}
