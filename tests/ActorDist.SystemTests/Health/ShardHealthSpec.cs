using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>With this Akka setting, a new coordinator allocates no shard while a node is missing.</summary>
[FullTier]
public sealed class ShardHealthSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash, "akka.cluster.min-nr-of-members=3"))
{
    [Fact]
    public async Task Unallocated_shards_are_reported_until_they_run()
    {
        var oldest = await Cluster.OldestAsync(Cancellation);
        using var http = new KeyedDoor([Cluster.Others(oldest)[0]]);
        await SaysAsync("metrics", """actordist_shards_unallocated\{[^}]*"request"[^}]*\} 0""");
        await Cluster.ShardHomesWithAsync(Cluster.Nodes, Cancellation);

        await oldest.KillAsync(Cancellation);

        await SaysAsync("v1/health", "\"requests\":\"partial\".*of 50 request shards are unallocated.*min-nr-of-members = 3");
        var missing = 50 - (await Cluster.ShardHomesAsync(Cluster.Others(oldest)[0], Cancellation)).Count;
        await SaysAsync("ready", $"{missing} of 50 request shards");
        await SaysAsync("v1/doctor", "\"check\":\"sharding\",\"status\":\"critical\"");
        await SaysAsync("metrics", $$"""actordist_shards_unallocated\{[^}]*"request"[^}]*\} {{missing}}""");
        await Cluster.RestoreAsync(Cancellation);
        await SaysAsync("v1/health", "\"requests\":\"available\"");

        async Task SaysAsync(string route, string pattern)
        {
            var (body, expected) = ("", new System.Text.RegularExpressions.Regex(pattern, default, RealCluster.Deadline));
            await Eventually.HoldsAsync(async () => expected.IsMatch(body = (await http.SendAsync("GET", route)).Body), () => $"{pattern} in {body}");
        }
    }

    [Fact]
    public async Task A_node_with_another_shard_count_is_refused()
    {
        var members = Cluster.Nodes;
        Home.Save(Home.Spec.With("n4").WithSettings("n4", "actordist.requests.shards=100"));
        var added = Home.Node("n4");

        added.Start(Home.Spec, Home.Spec.Seeds());

        await Eventually.HoldsAsync(() => added.State == NodeState.Ended, () => "n4 shuts down");
        Assert.Equal(2, added.ExitCode);
        Assert.Contains("actordist.requests.shards is 100 on this node, but 50 on", string.Concat(added.LogTail(3)), StringComparison.Ordinal);
        await Cluster.MembersBecomeAsync(members, members, Cancellation);
    }
}
