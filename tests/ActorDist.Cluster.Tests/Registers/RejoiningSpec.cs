using ActorDist.Cluster.Registers.Rejoining;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>Nodes of one cluster that have formed two separate Akka clusters.</summary>
[FullTier]
public sealed class RejoiningSpec
{
    /// <summary>
    /// A node asked to join, and then formed its own cluster. The others count it as a member, and announce themselves to it.
    /// </summary>
    [Fact]
    public async Task A_node_in_a_separate_cluster_restarts_although_the_majority_counts_it_as_a_member()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var nodes = await RegisterNodes.StartAsync(3, cancel);
        await nodes.StopAsync("n3");
        var apart = await nodes.StartApartAsync("n3", cancel);
        using var told = new Timer(_ => Array.ForEach(["n1", "n2"], name => apart.Hear(nodes[name])), null, TimeSpan.Zero, TimeSpan.FromMilliseconds(100));
        Assert.Contains(
            "is in the cluster that has a majority of the replicas, and this node is in another", await apart.StartsAgain.WaitAsync(TimeSpan.FromSeconds(30), cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restarted_node_joins_a_peer_that_does_not_answer_the_rejoining_protocol()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var nodes = await RegisterNodes.StartAsync(2, cancel);
        var (older, stopped) = (nodes["n1"], nodes["n2"].Address);
        await Eventually.HoldsAsync(() => nodes["n2"].Part<PeersFile>().Of(stopped).Contains(older.Address));
        var protocol = await older.Part<ActorSystem>().ActorSelection($"/user/{RejoiningActor.Name}").ResolveOne(Eventually.Patience, cancel);
        Assert.True(await protocol.GracefulStop(Eventually.Patience));
        await nodes.StopAsync("n2");

        var restarted = await nodes.StartApartAsync("n2", cancel, seed: stopped).WaitAsync(Eventually.Patience, cancel);

        await Eventually.HoldsAsync(() => restarted.Knows("n1"));
    }
}
