using ActorDist.SystemTests.Doors;
using ActorDist.Testbed.Clients;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A node opens the data directory of each release before the last one, as SIGKILL left it.</summary>
[FullTier]
public sealed class OlderStoredDataSpec : StoredDataTest
{
    [Theory]
    [InlineData("786902d")]
    [InlineData("be13fe2")]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    [InlineData("86934b94")]
    public async Task The_data_of_an_older_release_opens_completely(string release)
    {
        await StartAsync(release);

        await AssertValuesAsync(release);
    }

    [Fact]
    public async Task An_upgraded_node_offers_acknowledged_keys_only_after_finalization()
    {
        await StartAsync("86934b94");
        Assert.False(await SendsClockAsync());

        await Cluster.PbmAsync(Home.Nodes[0], "cluster", "finalize-upgrade");

        Assert.True(await SendsClockAsync());

        async Task<bool> SendsClockAsync()
        {
            var uri = new Uri(Home.Nodes[0].Spec.Http, "v1/registers/hello");
            var reply = await NodeHttp.SendAsync(
                HttpMethod.Put, uri, body: null, RealCluster.Deadline, Cancellation, ("Idempotency-Key", "actordist-auto..hello"));
            return reply.Headers.ContainsKey("Idempotency-Clock");
        }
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
}
