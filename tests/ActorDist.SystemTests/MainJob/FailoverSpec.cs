using System.Net;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>A kill, a partition and a restart lose and repeat nothing.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class FailoverSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Fact]
    public async Task Killing_the_shard_coordinator_under_load_moves_its_shards_and_executes_each_request_once()
    {
        var victim = await Cluster.OldestAsync(Cancellation);
        var survivors = Cluster.Others(victim);
        var load = await AcknowledgedLoad.StartAsync(Cluster, survivors, Cancellation);
        await Cluster.ShardHomesWithAsync([victim], Cancellation);

        await victim.KillAsync(Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        await load.AllShardsAnswerAsync(survivors, Cancellation);
        Assert.DoesNotContain(victim.Name, (await Cluster.ShardHomesAsync(survivors[0], Cancellation)).Values);

        await Cluster.ResetAsync(Cancellation);
        await load.HoldsOnAsync(Cluster.Nodes, Cancellation);
    }

    [Fact]
    public async Task In_a_partition_registers_serve_only_the_majority_and_the_quorum_store_keeps_both_sides()
    {
        var (majority, minority) = (Cluster.Node("n1"), Cluster.Node("n3"));
        await Cluster.PbmAsync(minority, "register", "put", "-k", "side", "-v", "before");
        await Cluster.PbmAsync(majority, "fault", "partition", "-a", "n1,n2", "-b", "n3");

        await Cluster.PbmAsync(majority, "register", "put", "-k", "side", "-v", "during");
        using var http = new HttpClient { BaseAddress = minority.Spec.Http, Timeout = RealCluster.Deadline };
        using var stale = await http.GetAsync("v1/registers/side", Cancellation);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, stale.StatusCode);
        foreach (var node in new[] { majority, minority })
        {
            var put = await node.Client.QuorumPutAsync("sides/both", node.Name, new() { W = 1 }, context: null, Cancellation);
            Assert.True(put.IsDone, $"{node.Name}: {put}");
        }

        await Cluster.PbmAsync(majority, "fault", "heal");
        await Cluster.ReadyAsync(Cancellation);
        Assert.Equal("during", await http.GetStringAsync("v1/registers/side", Cancellation));
        Assert.Equal(["n1", "n3"], (await minority.Client.QuorumGetAsync("sides/both", new() { R = 3 }, Cancellation)).Values.Order());
    }

    [Fact]
    public async Task Every_store_keeps_its_acknowledged_writes_when_all_nodes_are_killed_and_restarted()
    {
        (string Write, string Read)[] stores =
        [
            ("register put -k kept -v survivor", "register get -k kept"),
            ("quorum put -k kept/one -v survivor", "quorum get -k kept/one"),
            ("crdt add -k kept -t aw-set -e survivor -w all", "crdt get -k kept -t aw-set -r local"),
            ("crdt add -k kept-op -t op-set -e survivor -w all", "crdt get -k kept-op -t op-set -r local"),
            ("recipe work-queue put -k kept -v survivor", "recipe work-queue take -k kept"),
            ("autoscale submit -i kept -g survivor -c 1", "autoscale request -i kept"),
        ];
        foreach (var (write, _) in stores)
            await Cluster.PbmAsync(Cluster.Nodes[0], write.Split(' '));

        await Task.WhenAll(Cluster.Nodes.Select(node => node.KillAsync(Cancellation)));
        await Cluster.ResetAsync(Cancellation);

        foreach (var (_, read) in stores)
            Assert.Contains("survivor", await Cluster.PbmAsync(Cluster.Nodes[2], read.Split(' ')), StringComparison.Ordinal);
    }
}
