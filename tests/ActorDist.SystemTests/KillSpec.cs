using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>SIGKILL of nodes under load: their shards move, nothing acknowledged is lost, nothing is executed twice.</summary>
[FullTier]
public sealed class KillSpec(RealCluster cluster) : SystemSpec(cluster)
{
    [Fact]
    public async Task Should_fail_over_from_an_ordinary_member()
    {
        var oldest = await Cluster.OldestAsync(Cancellation);
        var victim = Cluster.Others(oldest)[^1];

        await KillAsync(victim);

        // CORS still allows the dead node's dashboard, so an open tab can continue on the others. A foreign origin is not allowed.
        Assert.True(await MayReadAsync(victim.Spec.Http, oldest));
        Assert.False(await MayReadAsync(new Uri("http://127.0.0.1:1"), oldest));
    }

    [Fact]
    public async Task Should_fail_over_from_the_oldest_node_which_runs_the_shard_coordinator()
    {
        var oldest = await Cluster.OldestAsync(Cancellation);

        await KillAsync(oldest);
        Assert.NotEqual(oldest.Name, (await Cluster.Others(oldest)[0].Client.MembersAsync(Cancellation)).OldestName);
    }

    [Fact]
    public async Task Should_fail_over_from_two_of_five_nodes_at_once()
    {
        var oldest = await Cluster.OldestAsync(Cancellation);

        await KillAsync([.. Cluster.Others(oldest).TakeLast(2)]);
    }

    private static async Task<bool> MayReadAsync(Uri page, NodeProcess node)
    {
        using var http = new HttpClient { Timeout = RealCluster.Deadline, DefaultRequestHeaders = { { "Origin", page.GetLeftPart(UriPartial.Authority) } } };
        using var answer = await http.GetAsync(new Uri(node.Spec.Http, "alive"), Cancellation);
        return answer.Headers.Contains("Access-Control-Allow-Origin");
    }

    private async Task KillAsync(params NodeProcess[] victims)
    {
        var survivors = Cluster.Others(victims);
        var load = await AcknowledgedLoad.StartAsync(Cluster, survivors, Cancellation);
        var before = await Cluster.ShardHomesWithAsync(victims, Cancellation);
        var known = await survivors[0].Client.MembersAsync(Cancellation);

        var killedAt = Cluster.Clock.Elapsed;
        await Task.WhenAll(victims.Select(victim => victim.KillAsync(Cancellation)));
        Assert.All(victims, victim => Assert.Equal(NodeState.Ended, victim.State));

        // The survivors keep serving their own shards before the failure is detected.
        await Eventually.HoldsAsync(
            () => load.AcknowledgedSince(killedAt) > 0, () => "a request is acknowledged after the kill");
        await load.AllShardsAnswerAsync(survivors, Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        foreach (var victim in victims)
        {
            await Cluster.DownedOnEvidenceAsync(victim, known.Member(victim.Name)!.NodeUid, survivors, Cancellation);
        }

        var after = await Cluster.ShardHomesAsync(survivors[0], Cancellation);
        var moves = ShardHomes.Moves(before, after);
        Assert.All(victims, victim => Assert.DoesNotContain(victim.Name, after.Values));
        Assert.All(victims, victim => Assert.Contains(moves, move => string.Equals(move.From, victim.Name, StringComparison.Ordinal)));
        await load.HoldsOnAsync(survivors, Cancellation);
    }
}
