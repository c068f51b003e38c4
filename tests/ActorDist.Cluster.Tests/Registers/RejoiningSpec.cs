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
            "is in another Akka cluster, and this node's has no majority of the replicas",
            await apart.StartsAgain.WaitAsync(TimeSpan.FromSeconds(30), cancel), StringComparison.Ordinal);
    }
}
