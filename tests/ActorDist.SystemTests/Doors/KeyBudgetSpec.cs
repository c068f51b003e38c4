using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>A node that remembers as many keys as it may.</summary>
[FullTier]
public sealed class KeyBudgetSpec : IAsyncLifetime
{
    private const string Transfer = """{"success":[{"increment":"a","delta":1},{"increment":"b","delta":-1}]}""";
    private const string Increment = """{"act":"inc"}""";
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-budget-").FullName);

    public async ValueTask InitializeAsync() => await new ClusterControl(_home).StartAllAsync(
        ClusterSpec.Of(1, "lab", freePorts: true, ["actordist.idempotency.max-keys=4"]), new Progress<string>(), TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    [Fact]
    public async Task Should_refuse_new_keys_and_answer_old_ones_the_same()
    {
        using var door = new KeyedDoor(_home.Nodes);
        await door.OnceAsync("POST", "v1/registers/hits/increment");
        await door.OnceAsync("POST", "v1/crdts/pncounter/likes", Increment);
        await door.OnceAsync("PUT", "v1/quorum/cart/alice", "milk");

        // What comes again takes no room.
        await door.AllAreAnsweredTheSameAsync();
        await door.OnceAsync("POST", "v1/recipes/sessions");
        Assert.Equal(200, (await door.SendAsync("POST", "v1/transactions", Transfer, "rent")).Status);

        await IsRefusedAsync("POST", "v1/crdts/pncounter/likes", Increment);
        await IsRefusedAsync("PUT", "v1/quorum/cart/alice", "tea");
        await IsRefusedAsync("POST", "v1/recipes/sessions", "{}");
        await IsRefusedAsync("POST", "v1/transactions", Transfer);

        // A register has room of its own for some.
        var done = 1;
        while (done < 1000 && (await door.SendAsync("POST", "v1/registers/hits/increment", key: $"{done}")).Status == 200)
            done++;
        await IsRefusedAsync("POST", "v1/registers/hits/increment", body: null);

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
