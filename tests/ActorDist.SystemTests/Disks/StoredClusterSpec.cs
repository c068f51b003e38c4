using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Doors;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>
/// Three nodes open the disks of a cluster that was killed at work. Keys and leases age only while a cluster runs, so the date of the
/// recording does not matter.
/// </summary>
[FullTier]
public sealed class StoredClusterSpec() : StoredDataTest(nodes: 3)
{
    private const int InterruptedRequests = 32;

    private JsonNode _facts = null!;
    private KeyedDoor _http = null!;

    [Theory]
    [InlineData("7260e2fc")]
    [InlineData("62a6f627")]
    public async Task A_killed_cluster_keeps_its_values_locks_keys_and_interrupted_requests(string release)
    {
        var recording = await UnpackAsync(release);
        foreach (var node in Home.Nodes)
            node.CopyDiskFrom(Path.Combine(recording, node.Name));
        await Cluster.ResetAsync(Cancellation);

        await AssertInterruptedScalingRequestsAsync();
        await AssertInterruptedTransactionsAndIncrementsAsync();
        await AssertAcknowledgedKeysAsync();
        await AssertValuesAsync(release);
        var sessions = $$"""{"sessions":["{{Fact("holder")}}","{{Fact("waiter")}}"]}""";
        var renewal = await DoneAsync("POST", "v1/recipes/sessions/renew", sessions);
        Assert.Empty(renewal["lost"]!.AsArray());
        await AssertLockAsync();
    }

    [Theory]
    [InlineData("7260e2fc")]
    [InlineData("62a6f627")]
    public async Task Its_backup_restores_its_values_locks_and_keys(string release)
    {
        await UnpackAsync(release);
        await RestoreAsync($"cluster-by-{release}.backup");

        await AssertAcknowledgedKeysAsync();
        await AssertValuesAsync(release);
        await AssertLockAsync();
    }

    public override ValueTask DisposeAsync()
    {
        _http?.Dispose();
        return base.DisposeAsync();
    }

    private async Task<string> UnpackAsync(string release)
    {
        var folder = Path.Combine(Home.Folder, "recording");
        await Recordings.UnpackAsync($"cluster-by-{release}.tgz", folder);
        _facts = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(folder, "facts.json"), Cancellation))!;
        _http = new KeyedDoor(Home.Nodes);
        return folder;
    }

    /// <summary>Each group had size 1, and one request to add 2.</summary>
    private async Task AssertInterruptedScalingRequestsAsync()
    {
        var claimed = Fact("claimedRequest");
        var otherBody = await _http.SendAsync("PUT", $"v1/requests/cut-{claimed}", $$"""{"groupId":"cut/g{{claimed}}","change":4}""");
        Assert.Equal(409, otherBody.Status);

        // The group has decided this one. A lookup finishes it without a retry.
        var decided = Fact("decidedRequest");
        Assert.Equal(3, await SizeAsync(decided));
        await DoneAsync("GET", $"v1/requests/cut-{decided}");
        await AssertTotalsMatchSizesAsync();

        foreach (var i in Numbers())
        {
            await DoneAsync("PUT", $"v1/requests/cut-{i}", $$"""{"groupId":"cut/g{{i}}","change":2}""");
            Assert.Equal(3, await SizeAsync(i));
        }

        await AssertTotalsMatchSizesAsync();
    }

    private async Task AssertTotalsMatchSizesAsync()
    {
        var totals = await Home.Nodes[0].Client.GroupsAsync(Cancellation);
        foreach (var i in Numbers())
        {
            var size = await SizeAsync(i);
            Assert.Contains(new GroupView($"cut/g{i}", Capacity: size, Requests: size == 1 ? 1 : 2), totals);
        }
    }

    private async Task AssertInterruptedTransactionsAndIncrementsAsync()
    {
        // Both registers had voted for this one, so a reader commits it.
        var locked = Fact("lockedTransaction");
        Assert.Equal("1", await ValueAsync($"to-{locked}"));
        Assert.Equal("-1", await ValueAsync($"from-{locked}"));

        foreach (var i in Numbers())
        {
            Assert.Equal(await ExistsAsync($"from-{i}"), await ExistsAsync($"to-{i}"));
            var transfer = $$"""{"success":[{"increment":"from-{{i}}","delta":-1},{"increment":"to-{{i}}","delta":1}]}""";
            await DoneAsync("POST", "v1/transactions", transfer, $"cut-{i}");
            await DoneAsync("POST", $"v1/registers/count-{i}/increment", """{"delta":1}""", $"cut-{i}");

            Assert.Equal("-1", await ValueAsync($"from-{i}"));
            Assert.Equal("1", await ValueAsync($"to-{i}"));
            Assert.Equal("1", await ValueAsync($"count-{i}"));
        }
    }

    private async Task AssertAcknowledgedKeysAsync()
    {
        // These are late copies of calls that have ended. They may get any answer, but must change nothing.
        await _http.SendAsync("PUT", "v1/registers/collected", "old", Fact("collectedCall"));
        await _http.SendAsync("POST", "v1/registers/sold/increment", """{"delta":1}""", Fact("endedCall"));
        Assert.False(await ExistsAsync("collected"));
        Assert.Equal("11", await ValueAsync("sold"));

        var replay = await DoneAsync("POST", "v1/registers/sold/increment", """{"delta":10}""", Fact("openCall"));
        Assert.Equal(11, (int)replay["value"]!);
        Assert.Equal("11", await ValueAsync("sold"));

        const string puts = """{"success":[{"put":"left","value":"old"},{"put":"right","value":"old"}]}""";
        await DoneAsync("POST", "v1/transactions", puts, Fact("openTransaction"));
        Assert.Equal("new", await ValueAsync("left"));
        Assert.Equal("old", await ValueAsync("right"));
    }

    private async Task AssertLockAsync()
    {
        var token = long.Parse(Fact("token"), CultureInfo.InvariantCulture);
        var holder = await HolderAsync();
        Assert.Equal(Fact("holder"), (string?)holder["session"]);
        Assert.Equal(token, (long)holder["token"]!);

        var rival = await DoneAsync("POST", "v1/recipes/sessions", """{"leaseMs":60000}""", "rival");
        var queued = await _http.SendAsync("POST", "v1/recipes/lock/deploy/acquire", $$"""{"session":"{{rival["session"]}}"}""", "wait");
        Assert.Equal(202, queued.Status);

        await DoneAsync("POST", "v1/recipes/lock/deploy/release", $$"""{"session":"{{Fact("holder")}}"}""", "release");
        var next = await HolderAsync();
        Assert.Equal(Fact("waiter"), (string?)next["session"]);
        Assert.InRange((long)next["token"]!, token + 1, long.MaxValue);
    }

    private static IEnumerable<string> Numbers() =>
        Enumerable.Range(1, InterruptedRequests).Select(number => number.ToString(CultureInfo.InvariantCulture));

    private string Fact(string name) => (string)_facts[name]!;

    private async Task<JsonNode> HolderAsync() =>
        Assert.Single((await DoneAsync("GET", "v1/recipes/lock/deploy"))["state"]!["holders"]!.AsArray())!;

    private async Task<int> SizeAsync(string group) =>
        (int)(await DoneAsync("GET", $"v1.0/cut/groups/g{group}/state"))["group"]!["desiredCapacity"]!;

    private async Task<bool> ExistsAsync(string register)
    {
        var answer = await _http.SendAsync("GET", $"v1/registers/{register}");
        Assert.True(answer.Status is 200 or 404, $"{answer}");
        return answer.Status == 200;
    }

    private async Task<string> ValueAsync(string register) => (await _http.SendAsync("GET", $"v1/registers/{register}")).Body;

    private async Task<JsonNode> DoneAsync(string method, string route, string? body = null, string? key = null)
    {
        var answer = await _http.SendAsync(method, route, body, key);
        Assert.True(answer.Status < 300, $"{answer}");
        return answer.Json();
    }
}
