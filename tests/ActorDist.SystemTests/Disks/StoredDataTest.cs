using System.Formats.Tar;
using System.IO.Compression;
using System.Numerics;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Starts a node on the data directory of a release, and checks the values that scripts/record-stored-data.sh wrote.</summary>
public abstract class StoredDataTest() : ClusterTest(RealCluster.Of(1))
{
    // The node starts only after its data directory is unpacked.
    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    protected async Task StartAsync(string release, byte? clusterVersion = null)
    {
        var data = Directory.CreateDirectory(Path.Combine(Home.Folder, "n1", "data")).FullName;
        await using var stored = typeof(StoredDataTest).Assembly.GetManifestResourceStream($"stored-by-{release}.tgz")!;
        await using var unpacked = new GZipStream(stored, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(unpacked, data, overwriteFiles: false, Cancellation);
        if (clusterVersion is { } version)
            await SetClusterVersionAsync(Path.Combine(data, "storage.synced"), version);
        await Cluster.ResetAsync(Cancellation);
    }

    protected async Task AssertStoresAsync()
    {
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

    protected async Task AssertMapsAndScalingRequestsAsync()
    {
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

    protected async Task AssertIdempotencyRecordsAndQueuesAsync()
    {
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

    protected async Task AssertFormerNamesAndFrozenTextAsync()
    {
        using var http = new KeyedDoor(Home.Nodes);

        // The group www was created as web.
        var byFormerName = await http.SendAsync("PUT", "v1/requests/former", """{"groupId":"other/web","change":1}""");
        var text = await http.SendAsync("GET", "v1/crdts/text/note");

        Assert.Equal(409, byFormerName.Status);
        Assert.Contains("\"after x\"", text.Body, StringComparison.Ordinal);
    }

    protected async Task AssertScaleKeysAndSchedulesAsync()
    {
        var node = Home.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http };

        // This ID has already grown the group from 1 to 5, as the key of /scale.
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "scaled", "-g", "mail", "-c", "4");

        Assert.Contains("\"desiredCapacity\":5", await ReadAsync(http, "../v1.0/acme/groups/mail/state"), StringComparison.Ordinal);
        Assert.Contains("2099-01-01", await ReadAsync(http, "../v1.0/acme/groups/mail/policies"), StringComparison.Ordinal);
    }

    /// <summary>Does what finalizing did in the release with that cluster version.</summary>
    private static async Task SetClusterVersionAsync(string path, byte version)
    {
        var bytes = await File.ReadAllBytesAsync(path, Cancellation);
        bytes[4] = version;
        BitConverter.GetBytes(~bytes.Take(16).Aggregate(uint.MaxValue, BitOperations.Crc32C)).CopyTo(bytes, 16);
        await File.WriteAllBytesAsync(path, bytes, Cancellation);
    }

    /// <summary>The value of a key, or an empty string if it is absent.</summary>
    private static async Task<string> ReadAsync(HttpClient http, string route)
    {
        using var response = await http.GetAsync(new Uri($"v1/{route}", UriKind.Relative), Cancellation);
        return response.StatusCode == System.Net.HttpStatusCode.NotFound ? "" : await response.Content.ReadAsStringAsync(Cancellation);
    }
}
