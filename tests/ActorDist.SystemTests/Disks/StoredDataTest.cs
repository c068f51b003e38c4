using System.Numerics;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Doors;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Starts nodes on the data of a release, and checks the values that scripts/dev/stored-values.sh wrote.</summary>
public abstract class StoredDataTest(int nodes = 1) : ClusterTest(RealCluster.Of(nodes))
{
    /// <summary>A pattern for the replica that wrote the quorum objects.</summary>
    private string _writer = "n1";

    // The node starts only after its data directory is unpacked.
    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    protected async Task StartAsync(string release, byte? clusterVersion = null)
    {
        var data = Home.Nodes[0].DataFolder;
        await Recordings.UnpackAsync($"stored-by-{release}.tgz", data);
        if (clusterVersion is { } version)
            await SetClusterVersionAsync(Path.Combine(data, "storage.synced"), version);
        await Cluster.ResetAsync(Cancellation);
    }

    protected async Task RestoreAsync(string backup)
    {
        // The disk that wrote them is not in the new cluster, so it has no name.
        _writer = "[^:]+";
        var file = Path.Combine(Home.Folder, backup);
        await Recordings.CopyAsync(backup, file);
        await Cluster.ResetAsync(Cancellation);
        await Cluster.PbmAsync(Home.Nodes[0], "backup", "restore", "-f", file);
    }

    /// <summary>Checks every value in a release's recording. The earlier recordings have fewer types of value.</summary>
    protected async Task AssertValuesAsync(string release)
    {
        await AssertStoresAsync();
        if (release is "786902d")
            return;

        await AssertIdempotencyRecordsAndQueuesAsync();
        if (release is "be13fe2")
            return;

        await AssertMapsAndScalingRequestsAsync();
        if (release is "1d6f1c0a")
            return;

        await AssertScaleKeysAndSchedulesAsync();
        if (release is "fd468a0a")
            return;

        await AssertFormerNamesAndFrozenTextAsync();
        if (release is "346c75ae" or "86934b94" or "7260e2fc")
            return;

        await AssertRejectionsAsync();
    }

    private async Task AssertStoresAsync()
    {
        using var http = new HttpClient { BaseAddress = Home.Nodes[0].Spec.Http };
        (string Route, string Holds)[] expected =
        [
            ("registers/town", "Köln"),
            ("registers/visits", "41"),
            ("registers/log", "one,two"),
            ("requests/r-1", "\"executed\""),
            ("quorum/carts/ada", "book"),
            ("crdts/orset/shopping", "[\"milk\"]"),
            ("crdts/pncounter/likes", "5"),
            ("crdts/aw-set/colours", "[\"blue\"]"),
            ("crdts/op-set/tags", "[\"red\"]"),
            .. Enumerable.Range(1, 200).Select(i => ($"quorum/many/{i}", $"v{i}")),
        ];
        foreach (var (route, holds) in expected)
            Assert.Contains(holds, await ReadAsync(http, route), StringComparison.Ordinal);
        Assert.Matches(
            $$"""{"value":"pen","dot":"{{_writer}}:1"},{"value":"ink","dot":"{{_writer}}:2"}""",
            await ReadAsync(http, "quorum/carts/bob"));
        Assert.Empty(await ReadAsync(http, "registers/gone"));
        Assert.Empty(await ReadAsync(http, "quorum/carts/old"));
    }

    private async Task AssertMapsAndScalingRequestsAsync()
    {
        var node = Home.Nodes[0];
        using var http = new HttpClient { BaseAddress = node.Spec.Http };

        // The group grew from 2 by these two requests. Only the third is new.
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "keyed", "-g", "acme/shop", "-c", "3");
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "batched", "-g", "shop", "-c", "10");
        await Cluster.PbmAsync(node, "autoscale", "submit", "-i", "new", "-g", "shop", "-c", "1");

        Assert.Contains("\"desiredCapacity\":16", await ReadAsync(http, "../v1.0/acme/groups/shop/state"), StringComparison.Ordinal);
        Assert.Contains(new GroupView("acme/shop", Capacity: 14, Requests: 3), await node.Client.GroupsAsync(Cancellation));
        Assert.Contains("""{"milk":"2"}""", await ReadAsync(http, "crdts/lww-map/prices"), StringComparison.Ordinal);
        Assert.Contains("""{"milk":4}""", await ReadAsync(http, "crdts/pncounter-map/stock"), StringComparison.Ordinal);
        Assert.Contains("""{"admins":["ada"]}""", await ReadAsync(http, "crdts/multimap/roles"), StringComparison.Ordinal);
        Assert.Contains("\"value\":10", await ReadAsync(http, "crdts/bounded-counter/seats"), StringComparison.Ordinal);
    }

    private async Task AssertIdempotencyRecordsAndQueuesAsync()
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

    private async Task AssertFormerNamesAndFrozenTextAsync()
    {
        using var http = new KeyedDoor(Home.Nodes);

        // The group www was created as web.
        var byFormerName = await http.SendAsync("PUT", "v1/requests/former", """{"groupId":"other/web","change":1}""");
        var text = await http.SendAsync("GET", "v1/crdts/text/note");

        Assert.Equal(409, byFormerName.Status);
        Assert.Contains("\"after x\"", text.Body, StringComparison.Ordinal);
    }

    /// <summary>Both requests would succeed now, if their rejections were lost.</summary>
    private async Task AssertRejectionsAsync()
    {
        const string transaction =
            """{"name":"blocked","read":[{"key":"blocker","version":0}],"success":[{"put":"blocker","value":"late"}]}""";
        using var http = new KeyedDoor(Home.Nodes);

        Assert.Equal(404, (await http.SendAsync("DELETE", "v1.0/late/groups/kept?force=true", body: null, "too-early")).Status);
        Assert.Equal(200, (await http.SendAsync("GET", "v1.0/late/groups/kept/state")).Status);
        Assert.Equal(422, (await http.SendAsync("POST", "v1/transactions", transaction)).Status);
        Assert.Equal(404, (await http.SendAsync("GET", "v1/registers/blocker")).Status);
    }

    private async Task AssertScaleKeysAndSchedulesAsync()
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
