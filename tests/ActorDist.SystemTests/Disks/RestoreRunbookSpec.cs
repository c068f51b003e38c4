using ActorDist.Client;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>The runbooks for restoring a backup, step by step.</summary>
[FullTier]
public sealed class RestoreRunbookSpec : IAsyncLifetime
{
    private const string Transfer = """{"name":"transfer","success":[{"increment":"a","delta":-1},{"increment":"z","delta":1}]}""";

    private readonly TemporaryDirectory _files = new();
    private readonly RealCluster _cluster = new(RealCluster.Of(1, Downing.Off, "actordist.faults.enabled=on"));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private NodeProcess Node => _cluster.Nodes[0];

    private string Backup => _files["monday.backup"];

    public async ValueTask InitializeAsync() => await _cluster.ResetAsync(Cancellation);

    public async ValueTask DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _files.Dispose();
    }

    [Fact]
    public async Task After_everything_is_lost_no_session_or_token_is_issued_again()
    {
        await DoneAsync("POST", "transactions", Transfer);
        await DoneAsync("PUT", "faults/clock", """{"node":"n1","skew":"24h"}""");
        await DoneAsync("PUT", "quorum/lww/one", "ahead");
        await DoneAsync("PUT", "quorum/lww/two", "ahead");
        await DoneAsync("PUT", "faults/clock", """{"node":"n1","skew":"0s"}""");
        var early = await SessionAsync();
        await DoneAsync("POST", "recipes/work-queue/jobs/put", """{"value":"job","limit":3}""");
        await DoneAsync("POST", "recipes/work-queue/jobs/take", With(await SessionAsync(leaseMs: 5000)));
        await AcquireAsync("held", early);
        Assert.DoesNotContain("not a snapshot", await PbmAsync("create"), StringComparison.Ordinal);
        var late = await SessionAsync();
        var lastToken = 0L;
        for (var i = 0; i < 3; i++)
            lastToken = Math.Max(await UseLockAsync("deploy", late), await UseLockAsync("smoke", late));

        await LoseEverythingAsync();
        await DoneAsync("PUT", "quorum/lww/two", "after the backup");
        var smoke = await SessionAsync();
        await UseLockAsync("smoke", smoke);
        Assert.StartsWith("good", await PbmAsync("check"), StringComparison.Ordinal);
        Assert.Contains("create | register/z", await PbmAsync("restore", "--dry-run"), StringComparison.Ordinal);
        Assert.Equal(404, (await SendAsync("GET", "registers/z")).Status);
        await PbmAsync("restore");

        await DoneAsync("POST", "transactions", Transfer);
        Assert.Equal(("-1", "1"), (await ReadAsync("a"), await ReadAsync("z")));
        Assert.Equal(["ahead"], await ValuesAsync("lww/one"));
        Assert.Equal(["after the backup"], await ValuesAsync("lww/two"));
        await DoneAsync("PUT", "quorum/lww/one", "later");
        Assert.Equal(["later"], await ValuesAsync("lww/one"));
        var session = await SessionAsync();
        Assert.InRange(await AcquireAsync("deploy", session), lastToken + 1, 1L << 53);
        Assert.InRange(await AcquireAsync("smoke", session), lastToken + 1, 1L << 53);
        Assert.Distinct([early, late, smoke, session]);
        var renewal = await DoneAsync("POST", "recipes/sessions/renew", $$"""{"sessions":["{{early}}","{{late}}"]}""");
        Assert.Equal(2, renewal.Json()["lost"]!.AsArray().Count);
        Assert.Contains(early, (await DoneAsync("GET", "recipes/lock/held")).Body, StringComparison.Ordinal);
        await Eventually.HoldsAsync(async () => (await SendAsync("POST", "recipes/work-queue/jobs/take", With(session))).Status == 200);
    }

    [Fact]
    public async Task A_key_deleted_by_mistake_comes_back_alone()
    {
        foreach (var route in (string[])["registers/town", "registers/other", "registers/changed", "quorum/cart/a", "quorum/cart/b"])
            await DoneAsync("PUT", route, "old");
        await DoneAsync("PUT", "quorum/cart/a", "sibling");
        var (first, second) = (await SessionAsync(), await SessionAsync());
        await AcquireAsync("deploy", first);
        await PbmAsync("create");
        await DoneAsync("DELETE", $"recipes/sessions/{first}");
        await AcquireAsync("deploy", second);
        await DoneAsync("DELETE", "registers/town", key: "mistake");
        await DoneAsync("DELETE", "registers/other");
        await DoneAsync("PUT", "registers/changed", "new");
        await Node.Client.QuorumDeleteAsync(
            "cart/a", new(), (await Node.Client.QuorumGetAsync("cart/a", new(), Cancellation)).Context!, Cancellation);
        await Node.Client.QuorumPutAsync(
            "cart/b", "new", new(), (await Node.Client.QuorumGetAsync("cart/b", new(), Cancellation)).Context, Cancellation);
        string[] keys = ["-k", "register/town", "-k", "register/changed", "--prefix", "quorum/cart/"];

        await RejectedAsync("no value for 'town'", "restore", [.. keys, "-k", "town"]);
        Assert.Equal(
            ["create | quorum/cart/a", "create | register/town", "keep | quorum/cart/b", "keep | register/changed"],
            (await PbmAsync("restore", [.. keys, "--dry-run"])).Trim().Split('\n').SkipLast(1).Order());
        Assert.Equal(404, (await SendAsync("GET", "registers/town")).Status);
        Assert.Empty(await ValuesAsync("cart/a"));

        await PbmAsync("restore", keys);
        await DoneAsync("DELETE", "registers/town", key: "mistake");
        Assert.Equal(("old", "new"), (await ReadAsync("town"), await ReadAsync("changed")));
        Assert.Equal(404, (await SendAsync("GET", "registers/other")).Status);
        Assert.Equal(["new"], await ValuesAsync("cart/b"));

        Assert.Contains("keep | lock/deploy", await PbmAsync("restore", "--overwrite"), StringComparison.Ordinal);
        Assert.Equal(("old", "old"), (await ReadAsync("other"), await ReadAsync("changed")));
        Assert.Equal(["old", "sibling"], await ValuesAsync("cart/a"));
        Assert.Equal(["old"], await ValuesAsync("cart/b"));
        Assert.Contains(second, (await DoneAsync("GET", "recipes/lock/deploy")).Body, StringComparison.Ordinal);

        Assert.False((bool)(await DoneAsync("PUT", "backups/weekly", key: "week 1")).Json()["alreadyExisted"]!);
        await Eventually.HoldsAsync(async () => (await DoneAsync("GET", "backups/weekly")).Json()["writtenAt"] is not null);
        Assert.True((bool)(await DoneAsync("PUT", "backups/weekly", key: "week 1")).Json()["alreadyExisted"]!);
        Assert.Equal(409, (await SendAsync("PUT", "backups/weekly", body: null, key: "week 2")).Status);
    }

    [Fact]
    public async Task A_backup_of_be13fe2_restores_and_so_does_an_offline_backup()
    {
        var stored = await File.ReadAllBytesAsync(
            Path.Combine(Script.Root, "tests/ActorDist.SystemTests/Disks/stored-by-be13fe2.backup"), Cancellation);

        // The gzip checksum is in the last eight bytes.
        await File.WriteAllBytesAsync(Backup, [.. stored[..^8], (byte)~stored[^8], .. stored[^7..]], Cancellation);
        await RejectedAsync("damaged", "check");
        await File.WriteAllBytesAsync(Backup, stored, Cancellation);
        Assert.Contains("not a snapshot", await PbmAsync("restore"), StringComparison.Ordinal);
        await HasStoredDataAsync();

        File.Delete(Backup);
        foreach (var type in (string[])["gcounter", "op-counter"])
        {
            await DoneAsync("POST", $"crdts/{type}/deleted-{type}", """{"act":"inc","by":1}""");
            await DoneAsync("DELETE", $"crdts/{type}/deleted-{type}");
        }

        string[] sets = ["orset", "aw-set"];
        foreach (var type in sets)
            await DoneAsync("POST", $"crdts/{type}/{type}", """{"act":"add","element":"red"}""");
        Assert.Contains("in use", (await OfflineAsync()).Error, StringComparison.Ordinal);
        await Node.KillAsync(Cancellation);
        var offline = await OfflineAsync();
        Assert.True(offline.ExitCode == 0, $"{offline}");
        await LoseEverythingAsync();
        await PbmAsync("restore");
        await HasStoredDataAsync();
        foreach (var type in sets)
            Assert.Equal(["red"], await Node.Client.ElementsAsync(type, type, Cancellation));

        Task<Script.Result> OfflineAsync() => Script.RunAsync(
            "artifacts/bin/ActorDist.Node/release/actordist", _cluster.Home.Folder, "backup", "--data", Node.DataFolder, "--file", Backup);
    }

    [Fact]
    public async Task The_check_rejects_a_backup_whose_bucket_has_another_mode_here()
    {
        await using var other = new RealCluster(RealCluster.Of(1, Downing.Off, "actordist.quorum.buckets.cart.mode=last-write-wins"));
        await other.ResetAsync(Cancellation);
        await other.Nodes[0].Client.QuorumPutAsync("cart/a", "x", new(), context: null, Cancellation);
        await other.PbmAsync(other.Nodes[0], "backup", "create", "-f", Backup);

        await RejectedAsync("bucket 'cart' has mode", "check");
    }

    private static string With(string session) => $$"""{"session":"{{session}}"}""";

    /// <summary>Resends the requests that produced the stored backup, and reads each store.</summary>
    private async Task HasStoredDataAsync()
    {
        for (var i = 0; i < 80; i++)
            await DoneAsync("POST", "registers/sold/increment", key: $"order-{i}");
        await DoneAsync("POST", "transactions", Transfer);
        await DoneAsync("PUT", "requests/r1", """{"groupId":"web","change":2}""");
        Assert.Equal(["Ghent", "80", "-1", "1"], await Task.WhenAll(((string[])["town", "sold", "a", "z"]).Select(ReadAsync)));
        Assert.Contains("\"desiredCapacity\":2", (await DoneAsync("GET", "../v1.0/default/groups/web/state")).Body, StringComparison.Ordinal);
        for (var i = 0; i < 20; i++)
            Assert.Equal([$"v{i}"], await ValuesAsync($"cart/{i}"));
        Assert.Equal(["x"], await ValuesAsync("lww/one"));
        Assert.Equal(5, await Node.Client.CountAsync("pncounter", "likes", Reach.All, Cancellation));
        Assert.Equal(["red"], await Node.Client.ElementsAsync("op-set", "tags", Cancellation));
        Assert.Contains("milk", (await DoneAsync("GET", "recipes/queue/orders")).Body, StringComparison.Ordinal);
        Assert.Contains("n1-1-1.1", (await DoneAsync("GET", "recipes/lock/deploy")).Body, StringComparison.Ordinal);
    }

    private async Task LoseEverythingAsync()
    {
        await _cluster.DisposeAsync();
        await _cluster.ResetAsync(Cancellation);
    }

    private Task<string> PbmAsync(string command, params string[] options) =>
        _cluster.PbmAsync(Node, ["backup", command, "-f", Backup, .. options]);

    private async Task RejectedAsync(string error, string command, params string[] options)
    {
        var result = await Script.RunAsync(
            "scripts/pbm", _cluster.Home.Folder, [$"{NodeSpec.Loopback}:{Node.Spec.PbmPort}", "backup", command, "-f", Backup, .. options]);
        Assert.Equal(1, result.ExitCode);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }

    private async Task<string> SessionAsync(int leaseMs = 600_000) =>
        (string)(await DoneAsync("POST", "recipes/sessions", $$"""{"leaseMs":{{leaseMs}}}""")).Json()["session"]!;

    private async Task<long> AcquireAsync(string name, string session) =>
        (long)(await DoneAsync("POST", $"recipes/lock/{name}/acquire", With(session))).Json()["token"]!;

    private async Task<long> UseLockAsync(string name, string session)
    {
        var token = await AcquireAsync(name, session);
        await DoneAsync("POST", $"recipes/lock/{name}/release", With(session));
        return token;
    }

    private async Task<string> ReadAsync(string name) => (await DoneAsync("GET", $"registers/{name}")).Body;

    private async Task<List<string>> ValuesAsync(string key) =>
        [.. (await Node.Client.QuorumGetAsync(key, new(), Cancellation)).Values.Order()];

    private async Task<KeyedDoor.Answer> DoneAsync(string method, string route, string? body = null, string? key = null)
    {
        var answer = await SendAsync(method, route, body, key);
        Assert.True(answer.Status < 300, $"{answer}");
        return answer;
    }

    private async Task<KeyedDoor.Answer> SendAsync(string method, string route, string? body = null, string? key = null)
    {
        using var http = new KeyedDoor(_cluster.Nodes);
        return await http.SendAsync(method, $"v1/{route}", body, key);
    }
}
