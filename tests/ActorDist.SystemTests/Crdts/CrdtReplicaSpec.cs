using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>Members outside the replica set hold state-based CRDTs too, but do not count towards a level.</summary>
[FullTier]
public sealed class CrdtReplicaSpec() : ClusterTest(RealCluster.Of(3))
{
    [SimulatedFact]
    public async Task Should_reach_a_majority_only_on_the_side_with_most_replicas()
    {
        await Cluster.JoinAsync("n4", Cancellation);
        await Cluster.JoinAsync("n5", Cancellation);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);
        Assert.Equal(OperationOutcome.Ok, await IncrementAsync("n4", 1, Reach.All));
        foreach (var node in Cluster.Nodes)
            Assert.Equal(1, await ReadAsync(node.Name, Reach.Local));

        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3", "n4", "n5"]), Cancellation);
        foreach (var node in (string[])["n3", "n4"])
        {
            Assert.Equal(OperationOutcome.Failed, await IncrementAsync(node, 100, Reach.Majority));
            await Assert.ThrowsAsync<HttpRequestException>(() => ReadAsync(node, Reach.Majority));
        }

        Assert.Equal(OperationOutcome.Ok, await IncrementAsync("n1", 10, Reach.Majority));
        Assert.Equal((11, 11), (await ReadAsync("n2", Reach.Local), await ReadAsync("n2", Reach.Majority)));
    }

    private Task<OperationOutcome> IncrementAsync(string node, long by, Reach level) =>
        Home.Node(node).Client.ChangeCrdtAsync("pncounter", "visits", new CrdtAct("inc", By: by), level, Cancellation);

    private Task<long?> ReadAsync(string node, Reach level) =>
        Home.Node(node).Client.CountAsync("pncounter", "visits", level, Cancellation);
}
