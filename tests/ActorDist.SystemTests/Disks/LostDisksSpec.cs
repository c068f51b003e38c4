using System.Globalization;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Machines;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>The runbooks for one lost disk and for a lost majority, on a cluster that grew from one node to three.</summary>
[FullTier]
public sealed class LostDisksSpec() : ClusterTest(RealCluster.Of(1, Downing.OnCrash))
{
    private const int Objects = 30;

    [Fact]
    public async Task Should_keep_its_data_through_one_lost_disk_and_then_a_lost_majority()
    {
        await AddReplicasAsync("n1", "n2", "n3");
        await WriteAsync(Cluster.Node("n1"));

        await LoseAsync("n3");
        await Cluster.JoinAsync("n3", Cancellation);
        await Cluster.TakeInAsync(Cluster.Node("n3"), Cancellation);
        await Cluster.ReadyAsync(Cancellation);

        // The survivor is the disk that was refilled. It misses the last write.
        var survivor = Cluster.Node("n3");
        await AssertRejectedAsync("in use", "--force-new-cluster");
        await survivor.KillAsync(Cancellation);
        var lostVersion = await PutAsync(Cluster.Node("n1"), "lost");
        await LoseAsync("n1");
        await LoseAsync("n2");

        await AssertRejectedAsync("did not reach this disk are lost");

        // No node starts with this URL, so success shows that recovery leaves the cloud alone.
        var recovered = await RecoverAsync("--force-new-cluster", "--set", "actordist.autoscale.cloud.url=unused");
        Assert.True(recovered.ExitCode == 0, recovered.ToString());
        Assert.Contains($"{Objects} quorum store objects", recovered.Output, StringComparison.Ordinal);
        Assert.Contains("does not exist yet", (await RecoverAsync("--force-new-cluster")).Error, StringComparison.Ordinal);
        survivor.WipeDisk();
        Directory.Move(Recovered, survivor.DataFolder);
        await Cluster.JoinAsync("n3", Cancellation);
        await AddReplicasAsync("n3", "n1", "n2");

        await AssertDataAsync(Cluster.Node("n2"));
        Assert.True(await PutAsync(Cluster.Node("n1"), "new") > lostVersion, "A version of the lost cluster was issued again.");
    }

    private string Recovered => Path.Combine(Home.Folder, "recovered");

    private static async Task<long> PutAsync(NodeProcess node, string value)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var body = new StringContent(value);
        using var reply = await http.PutAsync(new Uri(node.Spec.Http, "/v1/registers/town"), body, Cancellation);
        return long.Parse(reply.EnsureSuccessStatusCode().Headers.ETag!.Tag.Trim('"'), CultureInfo.InvariantCulture);
    }

    private async Task WriteAsync(NodeProcess node)
    {
        await PutAsync(node, "Ghent");
        await Cluster.PbmAsync(node, "crdt", "inc", "-k", "visits", "-t", "pncounter", "-b", "4711", "-w", "all");
        var quorum = node.Client;
        for (var i = 0; i < Objects; i++)
            Assert.True((await quorum.QuorumPutAsync($"cart/{i}", $"v{i}", new(), context: null, Cancellation)).IsDone);
    }

    private async Task AssertDataAsync(NodeProcess node)
    {
        Assert.Contains("Ghent", await Cluster.PbmAsync(node, "register", "get", "-k", "town"), StringComparison.Ordinal);
        Assert.Contains("4711", await Cluster.PbmAsync(node, "crdt", "get", "-k", "visits", "-t", "pncounter", "-r", "all"), StringComparison.Ordinal);
        var quorum = node.Client;
        for (var i = 0; i < Objects; i++)
        {
            // A put that a slow node retries at another replica leaves equal siblings.
            var values = (await quorum.QuorumGetAsync($"cart/{i}", new(), Cancellation)).Values;
            Assert.Equal($"v{i}", Assert.Single(values.Distinct(StringComparer.Ordinal)));
        }
    }

    private async Task AddReplicasAsync(string at, string second, string third)
    {
        await Cluster.JoinAsync(second, Cancellation);
        await Cluster.JoinAsync(third, Cancellation);
        await Eventually.HoldsAsync(
            async () => (await Cluster.Node(at).Client.ReplicasAsync(Cancellation)).Reports.Count == 3, () => $"{at} knows all three disks");
        await Cluster.PbmAsync(Cluster.Node(at), "replicas", "add", "-n", second, "-n", third);
        await Cluster.ReadyAsync(Cancellation);
    }

    private async Task LoseAsync(string name)
    {
        await Cluster.Node(name).KillAsync(Cancellation);
        Cluster.Node(name).WipeDisk();
    }

    private Task<Script.Result> RecoverAsync(params string[] more) => Script.RunAsync(
        Machine.Executable, Home.Folder, ["recover", "--name", "n3", "--data", Cluster.Node("n3").DataFolder, "--to", Recovered, .. more]);

    private async Task AssertRejectedAsync(string reason, params string[] more)
    {
        var result = await RecoverAsync(more);
        Assert.Equal(1, result.ExitCode);
        Assert.Contains(reason, result.Error, StringComparison.Ordinal);
        Assert.Empty(Directory.GetDirectories(Home.Folder, "recovered*"));
    }
}
