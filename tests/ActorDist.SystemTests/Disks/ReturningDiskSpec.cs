using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Page;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A disk that has lost data is detected before its node votes, and the node prints safe advice.</summary>
[FullTier]
public sealed class ReturningDiskSpec(RealCluster cluster) : SystemSpec(cluster)
{
    [Fact]
    public async Task Should_refuse_to_start_from_an_old_copy_of_its_data_directory()
    {
        var node = Cluster.Nodes[^1];
        var client = node.Client;
        await PutAsync(client, "before");
        node.CopyDisk();
        await PutAsync(client, "after");
        await PeersKnowHowFarItIsAsync(node);
        await node.KillAsync(Cancellation);
        node.PutCopyBack();

        var ended = await Assert.ThrowsAsync<ClusterException>(() => Cluster.Control.StartAsync(node.Name, new Progress<string>(), Cancellation));
        Assert.Contains("is an older copy", ended.Message, StringComparison.Ordinal);
        Assert.Contains("replicas replace", ended.Message, StringComparison.Ordinal);

        // Follow the advice in the error, to check that it works.
        node.WipeDisk();
        await Cluster.RestoreAsync(Cancellation);
        await SaysAsync($"{node.Name} is up on another disk", answering: 4);
        await Cluster.TakeInAsync(node, Cancellation);
        await SaysAsync(reason: null, answering: 5);
    }

    /// <summary>Compares the sequence number in the node's synced mark with its line in the file 'disks' of every peer.</summary>
    private async Task PeersKnowHowFarItIsAsync(NodeProcess node)
    {
        var synced = BitConverter.ToUInt64(await File.ReadAllBytesAsync(Path.Combine(node.DataFolder, "storage.synced"), Cancellation), 8);
        var disk = Guid.Parse(Rows(node, "identity").Single(row => row is ["disk", ..])[^1]);
        await Eventually.HoldsAsync(
            () => Cluster.Nodes.Where(peer => peer != node).All(peer => Rows(peer, "disks").Any(row =>
                Guid.TryParse(row[0], out var id) && id == disk && ulong.Parse(row[^1], CultureInfo.InvariantCulture) >= synced)),
            $"every peer knows that {node.Name} has synced {synced} changes");

        static IEnumerable<string[]> Rows(NodeProcess of, string file) =>
            Directory.GetFiles(of.DataFolder, file).SelectMany(File.ReadAllLines).Select(line => line.Split(' '));
    }

    /// <summary>Waits until the first node is ready and reports the expected reason and number of answering replicas.</summary>
    private async Task SaysAsync(string? reason, int answering)
    {
        var (client, seen) = (Cluster.Nodes[0].Client, "");
        using var http = new HttpClient { BaseAddress = Cluster.Nodes[0].Spec.Http };
        await Eventually.HoldsAsync(
            async () =>
            {
                var reasons = HostDiskWarnings.Without(await client.ReasonsAsync(Cancellation), Cluster.Home.Folder);
                var metrics = PrometheusText.Parse(await http.GetStringAsync(new Uri("metrics", UriKind.Relative), Cancellation));
                string[] stores = ["registers", "quorum store"];
                var counts = stores.Select(store => metrics.Value("actordist_replicas_answering", ("actordist_store", store))).ToList();
                seen = $"{string.Join("; ", reasons)}; {string.Join(" and ", counts)}";
                return await client.IsReadyAsync(Cancellation) && counts.TrueForAll(count => count == answering)
                    && (reason is null ? reasons.Count == 0 : reasons is [var only] && only.Contains(reason, StringComparison.Ordinal));
            },
            () => $"{reason ?? "nothing is wanting"}, and {answering} replicas answer; it says: {seen}");
    }

    private static async Task PutAsync(NodeClient client, string value)
    {
        for (var i = 0; i < 10; i++)
            Assert.True((await client.QuorumPutAsync($"copied/{i}", value, new() { W = 3 }, context: null, Cancellation)).IsDone);
    }
}
