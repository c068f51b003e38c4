using System.Diagnostics;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using ActorDist.Bench.Curves;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using Google.Protobuf;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A restore brings back lost data, both into an empty cluster and into one that has newer data.</summary>
[FullTier]
public sealed class BackupSpec : IAsyncLifetime
{
    private static readonly string[] CollectSoon = ["actordist.registers.collect-after=4s", "actordist.registers.operation-timeout=2s"];

    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-backup-").FullName;
    private readonly HttpClient _http = new() { Timeout = RealCluster.Deadline };
    private readonly List<RealCluster> _clusters = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        foreach (var cluster in _clusters)
            await cluster.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Should_bring_back_lost_data_and_keep_newer_data()
    {
        var file = Path.Combine(_folder, "all.backup");
        var lost = await StartAsync(3);
        foreach (var name in (string[])["kept", "changed", "deleted"])
            await PutAsync(lost[0], $"v1/registers/{name}", "old");
        var objects = lost[1].Client;
        for (var i = 0; i < 600; i++)
            Assert.True((await objects.QuorumPutAsync($"many/{i}", $"v{i}", new(), context: null, Cancellation)).IsDone);
        var crdts = lost[2].Client;
        Assert.Equal(
            OperationOutcome.Ok, await crdts.ChangeCrdtAsync("pncounter", "likes", new CrdtAct("inc", By: 5), Reach.All, Cancellation));
        Assert.Equal(
            OperationOutcome.Ok, await crdts.ChangeCrdtAsync("op-set", "tags", new CrdtAct("add", "red"), Reach.All, Cancellation));

        var made = await PbmAsync(lost[0], "create", file);
        Assert.Equal("written", made.GetProperty("outcome").GetString());
        Assert.Equal(600, made.GetProperty("objects").GetInt64());
        Assert.Equal("good", (await PbmAsync(lost[1], "check", file)).GetProperty("outcome").GetString());

        // Over HTTP, a backup runs in the background and the client polls for it.
        await PutAsync(lost[2], "v1/backups/nightly", "");
        await Eventually.HoldsAsync(async () => (await GetAsync(lost[2], "v1/backups/nightly")).Contains("\"state\":\"written\"", StringComparison.Ordinal));
        Assert.Equal(600, (await PbmAsync(lost[2], "check", "nightly")).GetProperty("objects").GetInt64());

        // Restore into the same cluster, which now has newer data.
        await PutAsync(lost[0], "v1/registers/changed", "new");
        using (var deleted = await _http.DeleteAsync(new Uri(lost[0].Spec.Http, "v1/registers/deleted"), Cancellation))
            deleted.EnsureSuccessStatusCode();
        Assert.True((await objects.QuorumPutAsync(
            "many/1", "later", new(), (await objects.QuorumGetAsync("many/1", new(), Cancellation)).Context, Cancellation)).IsDone);
        await PbmAsync(lost[2], "restore", file);
        Assert.Equal("old", await GetAsync(lost[1], "v1/registers/kept"));
        Assert.Equal("new", await GetAsync(lost[1], "v1/registers/changed"));
        Assert.Equal("", await GetAsync(lost[1], "v1/registers/deleted"));
        Assert.Equal(["later"], (await objects.QuorumGetAsync("many/1", new(), Cancellation)).Values);
        Assert.Equal(5, await crdts.CountAsync("pncounter", "likes", Reach.All, Cancellation));

        // Restore into a new cluster that has only one value of its own.
        await _clusters[0].Control.KillAllAsync();
        var found = await StartAsync(3);
        await PutAsync(found[0], "v1/registers/changed", "own");
        await PbmAsync(found[1], "restore", file);
        Assert.Equal("old", await GetAsync(found[2], "v1/registers/kept"));
        Assert.Equal("own", await GetAsync(found[2], "v1/registers/changed"));
        objects = found[2].Client;
        for (var i = 0; i < 600; i++)
            Assert.Equal([$"v{i}"], (await objects.QuorumGetAsync($"many/{i}", new(), Cancellation)).Values);
        crdts = found[0].Client;
        Assert.Equal(5, await crdts.CountAsync("pncounter", "likes", Reach.All, Cancellation));
        Assert.Equal(["red"], await crdts.ElementsAsync("op-set", "tags", Cancellation));

        // A truncated backup is rejected before anything is restored.
        var whole = await File.ReadAllBytesAsync(file, Cancellation);
        var cut = Path.Combine(_folder, "cut.backup");
        await File.WriteAllBytesAsync(cut, whole[..^200], Cancellation);
        var refused = await Script.RunAsync("scripts/pbm", _folder, At(found[0]), "backup", "restore", "-f", cut);
        Assert.Equal(1, refused.ExitCode);
        Assert.Contains("ends too early", refused.Output + refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_include_crdts_that_its_node_has_missed_and_restore_them_once()
    {
        const int Objects = 100;
        var file = Path.Combine(_folder, "late.backup");
        var lost = await StartAsync(3);
        await lost[2].KillAsync(Cancellation);
        var crdts = lost[0].Client;
        foreach (var type in (string[])["pncounter", "op-counter"])
        {
            for (var i = 0; i < Objects; i++)
                Assert.Equal(OperationOutcome.Ok, await crdts.ChangeCrdtAsync(
                    type, $"{type}-{i}", new CrdtAct("inc", By: 5), Reach.Local, Cancellation));
        }

        await _clusters[0].Control.StartAsync("n3", new Progress<string>(), Cancellation);
        Assert.Equal(
            OperationOutcome.Ok, await crdts.ChangeCrdtAsync("pncounter", "last", new CrdtAct("inc", By: 5), Reach.Local, Cancellation));
        Assert.Equal((2 * Objects) + 1, (await PbmAsync(lost[2], "create", file)).GetProperty("replicated").GetInt64());

        await _clusters[0].Control.StartAsync("n4", new Progress<string>(), Cancellation);
        var refused = await Script.RunAsync("scripts/pbm", _folder, At(_clusters[0].Node("n4")), "backup", "create", "-f", "partial");
        Assert.Contains("this node is no replica", refused.Error, StringComparison.Ordinal);

        await _clusters[0].Control.KillAllAsync();
        var found = await StartAsync(1);
        await PbmAsync(found[0], "restore", file);
        await PbmAsync(found[0], "restore", file);
        Assert.Equal(5, await found[0].Client.CountAsync("op-counter", "op-counter-7", Reach.Local, Cancellation));
    }

    [Fact]
    public async Task Should_finish_a_crdt_that_an_interrupted_restore_has_begun()
    {
        const int Elements = 3000;
        var file = BackupOfSet("short.backup", Enumerable.Range(0, Elements));

        // Repeats two elements, so its restore is still running at the kill and cannot have completed the set.
        var endless = BackupOfSet("long.backup", Enumerable.Range(0, 300_000).Select(i => i % 2));
        var found = await StartAsync(1);
        var restore = Script.RunAsync("scripts/pbm", _folder, At(found[0]), "backup", "restore", "-f", endless);
        var restored = found[0].Client;

        // Once the second element is visible, the first is on disk.
        await Polling.UntilAsync(
            async stop => (await restored.ElementsAsync("op-set", "tags", stop)).Count > 1, RealCluster.Deadline, TimeSpan.FromMilliseconds(1), Cancellation);
        await found[0].KillAsync(Cancellation);
        Assert.NotEqual(0, (await restore).ExitCode);
        await _clusters[0].Control.StartAsync("n1", new Progress<string>(), Cancellation);
        Assert.InRange((await restored.ElementsAsync("op-set", "tags", Cancellation)).Count, 1, 2);
        await PbmAsync(found[0], "restore", file);
        Assert.Equal(Elements, (await restored.ElementsAsync("op-set", "tags", Cancellation)).Count);
    }

    [SimulatedFact]
    public Task Should_keep_the_idempotency_keys_and_versions_of_deleted_registers() => RestoreDeletedAsync(isCollected: false);

    [SimulatedFact]
    public Task Should_keep_the_idempotency_keys_and_versions_of_collected_registers() => RestoreDeletedAsync(isCollected: true);

    private async Task RestoreDeletedAsync(bool isCollected)
    {
        var file = Path.Combine(_folder, "deleted.backup");
        var lost = await StartAsync(1, isCollected ? CollectSoon : []);
        using var before = new KeyedDoor(lost);
        await before.SendAsync("POST", "v1/recipes/queue/orders/put", """{"value":"milk"}""", "order 1");
        var taken = (long)(await before.SendAsync("POST", "v1/recipes/queue/orders/take", "{}")).Json()["version"]!;
        if (isCollected)
            await Eventually.HoldsAsync(async () => await NextVersionAsync(before, $"{Guid.NewGuid()}") > taken);
        await PbmAsync(lost[0], "create", file);

        var found = await StartAsync(3);
        await PbmAsync(found[0], "restore", file);
        using var after = new KeyedDoor(found);
        Assert.Equal(200, (await after.SendAsync("POST", "v1/recipes/queue/orders/put", """{"value":"milk"}""", "order 1")).Status);
        Assert.Equal(404, (await after.SendAsync("POST", "v1/recipes/queue/orders/take", "{}")).Status);
        Assert.True(await NextVersionAsync(after, "orders") > taken);
    }

    [SimulatedFact]
    public async Task Should_not_bring_back_deleted_data_in_a_second_restore()
    {
        var file = Path.Combine(_folder, "twice.backup");
        var lost = await StartAsync(1);
        using var before = new KeyedDoor(lost);
        await NextVersionAsync(before, "orders");
        await PbmAsync(lost[0], "create", file);

        var found = await StartAsync(1, CollectSoon);
        await PbmAsync(found[0], "restore", file);
        using var after = new KeyedDoor(found);
        var taken = (long)(await after.SendAsync("POST", "v1/recipes/queue/orders/take", "{}")).Json()["version"]!;
        await Eventually.HoldsAsync(async () => await NextVersionAsync(after, $"{Guid.NewGuid()}") > taken);
        await PbmAsync(found[0], "restore", file);
        Assert.Equal(404, (await after.SendAsync("POST", "v1/recipes/queue/orders/take", "{}")).Status);
    }

    [SimulatedFact]
    public async Task Should_bring_back_a_full_set_and_allow_removals_from_it()
    {
        var file = Path.Combine(_folder, "full.backup");
        var lost = await StartAsync(1);
        var crdts = lost[0].Client;

        // The limit is 128 KiB. The element that crosses it is the last one accepted.
        foreach (var letter in "abcd")
            Assert.Equal(OperationOutcome.Ok, await ChangeAsync("add", letter));
        await RefusedAsync('e');
        await PbmAsync(lost[0], "create", file);

        var found = await StartAsync(1, "actordist.crdts.max-state=64KiB");
        await PbmAsync(found[0], "restore", file);
        crdts = found[0].Client;
        await RefusedAsync('e');
        foreach (var letter in "abc")
            Assert.Equal(OperationOutcome.Ok, await ChangeAsync("remove", letter));
        Assert.Equal(OperationOutcome.Ok, await ChangeAsync("add", 'e'));
        Assert.Equal("de", string.Concat((await crdts.ElementsAsync("op-set", "tags", Cancellation)).Select(element => element[0])));

        Task<OperationOutcome> ChangeAsync(string act, char letter) =>
            crdts.ChangeCrdtAsync("op-set", "tags", new CrdtAct(act, new string(letter, 40_000)), Reach.Local, Cancellation);

        async Task RefusedAsync(char letter) =>
            Assert.Contains("max-state", (await Assert.ThrowsAsync<HttpRequestException>(() => ChangeAsync("add", letter))).Message, StringComparison.Ordinal);
    }

    /// <summary>Virtual time counts round trips and syncs, so this fails if a restore stops batching them.</summary>
    [SimulatedFact]
    public async Task Should_restore_in_about_as_many_round_trips_as_clients_needed()
    {
        var (written, restored) = await WriteAndRestoreAsync(2000);
        Assert.InRange(restored, TimeSpan.Zero, (3 * written) + TimeSpan.FromSeconds(2));
    }

    /// <summary><c>./scripts/bench.sh backup</c> runs it.</summary>
    [Fact]
    public Task Should_restore_about_as_fast_as_clients_have_written()
    {
        var entries = Environment.GetEnvironmentVariable("ACTORDIST_BACKUP_ENTRIES");
        Assert.SkipWhen(entries is null, "This is a benchmark: ./scripts/bench.sh backup");
        return WriteAndRestoreAsync(int.Parse(entries, CultureInfo.InvariantCulture));
    }

    private async Task<(TimeSpan Written, TimeSpan Restored)> WriteAndRestoreAsync(int each)
    {
        var file = Path.Combine(_folder, "large.backup");
        var lost = await StartAsync(3);
        using var door = new NodeConnection(lost[0].Spec.Http);
        var written = await TimeAsync(async () =>
        {
            foreach (var put in (ItemOperation[])[ItemOperations.PutRegister(BenchKeys.ValueBytes), ItemOperations.PutObject(BenchKeys.ValueBytes)])
                await KeyLoader.LoadAsync(0, each, _ => item => put(door, item, Cancellation), Cancellation);
        });
        var patience = RealCluster.Deadline + (4 * written);
        var saved = await TimeAsync(() => PbmAsync(lost[0], "create", file, patience));
        await _clusters[0].Control.KillAllAsync();

        var found = await StartAsync(3);
        var restored = await TimeAsync(async () => Assert.Equal(2 * each, (await PbmAsync(found[0], "restore", file, patience)).GetProperty("restored").GetInt64()));

        var text = string.Create(
            CultureInfo.InvariantCulture,
            $"{each:N0} registers and as many objects: written in {written.TotalSeconds:0.0} s, saved in {saved.TotalSeconds:0.0} s, restored in {restored.TotalSeconds:0.0} s");
        await Console.Out.WriteLineAsync(text);
        return (written, restored);

        static async Task<TimeSpan> TimeAsync(Func<Task> workAsync)
        {
            var began = Stopwatch.GetTimestamp();
            await workAsync();
            return Stopwatch.GetElapsedTime(began);
        }
    }

    private static async Task<long> NextVersionAsync(KeyedDoor door, string queue) =>
        (long)(await door.SendAsync("POST", $"v1/recipes/queue/{queue}/put", """{"value":"tea"}""")).Json()["version"]!;

    private static string At(NodeProcess node) => $"{NodeSpec.Loopback}:{node.Spec.PbmPort}";

    /// <summary>Writes a backup (backup.proto) that contains only the op-set 'tags'.</summary>
    private string BackupOfSet(string name, IEnumerable<int> elements)
    {
        var path = Path.Combine(_folder, name);
        using var file = new GZipStream(File.Create(path), CompressionLevel.Fastest);
        file.Write(Sized(Field(1, [1 << 3, 1, .. Text(2, "lost")])));
        file.Write(Sized(Field(5, [.. Text(1, "op-set"), .. Text(2, "tags"), .. Text(3, JsonSerializer.Serialize(elements.Select(i => $"{i}")))])));
        file.Write(Sized(Field(6, [4 << 3, 1])));
        return path;

        static byte[] Text(int number, string text) => Field(number, Encoding.UTF8.GetBytes(text));

        static byte[] Field(int number, byte[] value) => [(byte)WireFormat.MakeTag(number, WireFormat.WireType.LengthDelimited), .. Sized(value)];

        static byte[] Sized(byte[] value)
        {
            var length = new byte[CodedOutputStream.ComputeLengthSize(value.Length)];
            using var writer = new CodedOutputStream(length);
            writer.WriteLength(value.Length);
            return [.. length, .. value];
        }
    }

    private async Task<IReadOnlyList<NodeProcess>> StartAsync(int nodes, params string[] settings)
    {
        var cluster = new RealCluster(RealCluster.Of(nodes, Downing.OnCrash, settings));
        _clusters.Add(cluster);
        await cluster.ResetAsync(Cancellation);
        return cluster.Nodes;
    }

    private static async Task<JsonElement> PbmAsync(NodeProcess node, string command, string file, TimeSpan? within = null)
    {
        using var pbm = await PbmSocket.ConnectAsync(node.Spec.PbmPort, Cancellation);
        var (text, _) = await pbm.RunAsync(["backup", command, "-f", file], isStreaming: false, Cancellation).WaitAsync(within ?? RealCluster.Deadline, Cancellation);
        Assert.False(pbm.LastFrame.TryGetProperty("error", out var error) && error.GetBoolean(), $"backup {command}: {text}");
        return pbm.LastFrame.GetProperty("data");
    }

    private async Task PutAsync(NodeProcess node, string route, string value)
    {
        using var answer = await _http.PutAsync(new Uri(node.Spec.Http, route), new StringContent(value), Cancellation);
        answer.EnsureSuccessStatusCode();
    }

    private async Task<string> GetAsync(NodeProcess node, string route)
    {
        using var answer = await _http.GetAsync(new Uri(node.Spec.Http, route), Cancellation);
        return answer.IsSuccessStatusCode ? await answer.Content.ReadAsStringAsync(Cancellation) : "";
    }
}
