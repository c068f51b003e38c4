using System.Formats.Tar;
using System.IO.Compression;
using System.Numerics;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory that each release wrote, as SIGKILL left it.</summary>
public sealed class StoredDataSpec() : ClusterTest(RealCluster.Of(1))
{
    // The node starts only after its data directory is unpacked.
    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("786902d")]
    [InlineData("be13fe2")]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    public async Task Should_open_whole(string release)
    {
        await StartAsync(release);
        using var http = new HttpClient { BaseAddress = Home.Nodes[0].Spec.Http };
        (string Route, string Holds)[] expected =
        [
            ("registers/town", "Köln"),
            ("registers/visits", "41"),
            ("registers/log", "one,two"),
            ("requests/r-1", "\"executed\""),
            ("quorum/carts/ada", "book"),
            ("quorum/carts/bob", "{\"value\":\"pen\",\"dot\":\"n1:1\"},{\"value\":\"ink\",\"dot\":\"n1:2\"}"),
            ("crdts/orset/shopping", "[\"milk\"]"),
            ("crdts/pncounter/likes", "5"),
            ("crdts/aw-set/colours", "[\"blue\"]"),
            ("crdts/op-set/tags", "[\"red\"]"),
            .. Enumerable.Range(1, 200).Select(i => ($"quorum/many/{i}", $"v{i}")),
        ];
        foreach (var (route, holds) in expected)
            Assert.Contains(holds, await ReadAsync(http, route), StringComparison.Ordinal);
        Assert.Empty(await ReadAsync(http, "registers/gone"));
        Assert.Empty(await ReadAsync(http, "quorum/carts/old"));
    }

    [Theory]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    public async Task Should_keep_maps_and_scaling_requests(string release)
    {
        await StartAsync(release);
        var node = Home.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http };

        // The group grew from 2 by these two requests. Only the third is new.
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "keyed", "-g", "acme/shop", "-c", "3");
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "batched", "-g", "shop", "-c", "10");
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "new", "-g", "shop", "-c", "1");

        Assert.Contains("\"desiredCapacity\":16", await ReadAsync(http, "../v1.0/acme/groups/shop/state"), StringComparison.Ordinal);
        Assert.Contains("""{"milk":"2"}""", await ReadAsync(http, "crdts/lww-map/prices"), StringComparison.Ordinal);
        Assert.Contains("""{"milk":4}""", await ReadAsync(http, "crdts/pncounter-map/stock"), StringComparison.Ordinal);
        Assert.Contains("""{"admins":["ada"]}""", await ReadAsync(http, "crdts/multimap/roles"), StringComparison.Ordinal);
        Assert.Contains("\"value\":10", await ReadAsync(http, "crdts/bounded-counter/seats"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("be13fe2")]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    public async Task Should_keep_idempotency_records_and_queues(string release)
    {
        await StartAsync(release);
        var node = Home.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http };
        using var retry = new HttpRequestMessage(HttpMethod.Post, "v1/registers/visits/increment")
        {
            Content = new StringContent("""{"delta":41}"""),
            Headers = { { "Idempotency-Key", "first" } },
        };

        using var reply = await http.SendAsync(retry, Cancellation);
        await Cluster.PbmAsync(node, "txn", "run", "-t", "incr checking -30; incr savings 30", "-i", "rent-12");

        reply.EnsureSuccessStatusCode();
        Assert.Equal(("41", "30"), (await ReadAsync(http, "registers/visits"), await ReadAsync(http, "registers/savings")));
        Assert.Contains("resize", await Cluster.PbmAsync(node, "recipe", "work-queue", "take", "-k", "jobs"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_keep_former_group_names_and_a_text_with_a_frozen_history()
    {
        await StartAsync("346c75ae");
        using var http = new KeyedDoor(Home.Nodes);

        // The group www was created as web.
        var byFormerName = await http.SendAsync("PUT", "v1/requests/former", """{"groupId":"other/web","change":1}""");
        var text = await http.SendAsync("GET", "v1/crdts/text/note");

        Assert.Equal(409, byFormerName.Status);
        Assert.Contains("\"after x\"", text.Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    public async Task Should_keep_scale_keys_and_schedules(string release)
    {
        await StartAsync(release);
        var node = Home.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http };

        // This ID has already grown the group from 1 to 5, as the key of /scale.
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "scaled", "-g", "mail", "-c", "4");

        Assert.Contains("\"desiredCapacity\":5", await ReadAsync(http, "../v1.0/acme/groups/mail/state"), StringComparison.Ordinal);
        Assert.Contains("2099-01-01", await ReadAsync(http, "../v1.0/acme/groups/mail/policies"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_write_new_formats_only_after_the_upgrade_is_finalized()
    {
        await StartAsync("fd468a0a");
        var node = Home.Nodes[0];
        using var http = new KeyedDoor([node]);

        Assert.Contains("not finalized", (await http.SendAsync("GET", "v1/doctor")).Body, StringComparison.Ordinal);
        Assert.Equal(200, await ScaleByFormerNameAsync(http, "mail"));

        await Cluster.PbmAsync(node, "cluster", "finalize-upgrade");
        await node.StopAsync(RealCluster.Deadline, Cancellation);
        await Cluster.ResetAsync(Cancellation);

        Assert.DoesNotContain("not finalized", (await http.SendAsync("GET", "v1/doctor")).Body, StringComparison.Ordinal);
        Assert.Equal(409, await ScaleByFormerNameAsync(http, "shop"));
    }

    [Theory]
    [InlineData(null, "autoscale-")]
    [InlineData(null, "crdt/text/")]
    [InlineData((byte)8, "crdt/text/")]
    public async Task Should_restore_new_formats_only_after_the_upgrade_is_finalized(byte? clusterVersion, string prefix)
    {
        using var files = new TemporaryDirectory();
        await using (var finalized = new RealCluster(RealCluster.Of(1)))
        {
            await finalized.ResetAsync(Cancellation);
            await finalized.PbmAsync(finalized.Nodes[0], "autoscale", "create", "-t", "other", "-n", "web");
            using var http = new KeyedDoor(finalized.Nodes);
            await http.OnceAsync(
                "PUT", "v1.0/other/groups/web/config", """{"metadata":{},"name":"www","cooldown":0,"minEntities":0,"maxEntities":5}""");
            await WriteLongHistoryAsync(http);
            await finalized.PbmAsync(finalized.Nodes[0], "backup", "create", "-f", files["all"]);
        }

        await StartAsync("fd468a0a", clusterVersion);
        string[] restore = ["backup", "restore", "-f", files["all"], "--prefix", prefix];
        using var pbm = await PbmSocket.ConnectAsync(Home.Nodes[0].Spec.PbmPort, Cancellation);
        Assert.Matches("Nothing was restored.*finalize-upgrade", (await pbm.RunAsync(restore, isStreaming: false, Cancellation)).Text);

        await Cluster.PbmAsync(Home.Nodes[0], "cluster", "finalize-upgrade");
        await Cluster.PbmAsync(Home.Nodes[0], restore);
    }

    [Fact]
    public async Task Should_keep_the_formats_of_version_8_until_the_upgrade_is_finalized()
    {
        await StartAsync("fd468a0a", clusterVersion: 8);
        using var http = new KeyedDoor(Home.Nodes);
        Assert.Contains("not finalized", (await http.SendAsync("GET", "v1/doctor")).Body, StringComparison.Ordinal);
        Assert.Equal(409, await ScaleByFormerNameAsync(http, "shop"));

        // A restore accepts only the formats that the cluster may write.
        using var files = new TemporaryDirectory();
        await WriteLongHistoryAsync(http);
        await Cluster.PbmAsync(Home.Nodes[0], "backup", "create", "-f", files["all"]);
        await Cluster.PbmAsync(Home.Nodes[0], "backup", "restore", "-f", files["all"], "--prefix", "crdt/text/");

        await Cluster.PbmAsync(Home.Nodes[0], "cluster", "finalize-upgrade");
        Assert.DoesNotContain("not finalized", (await http.SendAsync("GET", "v1/doctor")).Body, StringComparison.Ordinal);
    }

    private static async Task<int> ScaleByFormerNameAsync(KeyedDoor http, string name)
    {
        await http.OnceAsync(
            "PUT", $"v1.0/acme/groups/{name}/config",
            $$"""{"metadata":{},"name":"old-{{name}}","cooldown":0,"minEntities":0,"maxEntities":50}""");
        return (await http.SendAsync("PUT", $"v1/requests/former-{name}", $$"""{"groupId":"acme/{{name}}","change":1}""")).Status;
    }

    private static async Task WriteLongHistoryAsync(KeyedDoor http)
    {
        await http.OnceAsync("POST", "v1/crdts/text/note", $$"""{"act":"edit","insert":"{{new string('x', 150_000)}}"}""");
        await http.OnceAsync("POST", "v1/crdts/text/note", """{"act":"edit","delete":149999}""");
    }

    /// <summary>Does what finalizing did in the release with that cluster version.</summary>
    private static async Task SetClusterVersionAsync(string path, byte version)
    {
        var bytes = await File.ReadAllBytesAsync(path, Cancellation);
        bytes[4] = version;
        BitConverter.GetBytes(~bytes.Take(16).Aggregate(uint.MaxValue, BitOperations.Crc32C)).CopyTo(bytes, 16);
        await File.WriteAllBytesAsync(path, bytes, Cancellation);
    }

    private async Task StartAsync(string release, byte? clusterVersion = null)
    {
        var data = Directory.CreateDirectory(Path.Combine(Home.Folder, "n1", "data")).FullName;
        await using var stored = typeof(StoredDataSpec).Assembly.GetManifestResourceStream($"stored-by-{release}.tgz")!;
        await using var unpacked = new GZipStream(stored, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(unpacked, data, overwriteFiles: false, Cancellation);
        if (clusterVersion is { } version)
            await SetClusterVersionAsync(Path.Combine(data, "storage.synced"), version);
        await Cluster.ResetAsync(Cancellation);
    }

    /// <summary>What a key holds; nothing where there is none.</summary>
    private static async Task<string> ReadAsync(HttpClient http, string route)
    {
        using var response = await http.GetAsync(new Uri($"v1/{route}", UriKind.Relative), Cancellation);
        return response.StatusCode == System.Net.HttpStatusCode.NotFound ? "" : await response.Content.ReadAsStringAsync(Cancellation);
    }
}
