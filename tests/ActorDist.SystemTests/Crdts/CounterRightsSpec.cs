using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>The rights of a bounded counter belong to a disk, not to one process.</summary>
[FullTier]
public sealed class CounterRightsSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    [SimulatedFact]
    public async Task Should_keep_exactly_the_unspent_rights_across_restarts()
    {
        Assert.Equal(OperationOutcome.Ok, await ChangeAsync("n1", "inc", 100));
        Assert.Equal(OperationOutcome.Ok, await ChangeAsync("n3", "inc", 10));
        foreach (var amount in (int[])[3, 7])
        {
            await Home.Node("n3").KillAsync(Cancellation);
            await Cluster.RestoreAsync(Cancellation);
            Assert.Equal(OperationOutcome.Ok, await ChangeAsync("n3", "dec", amount));
        }

        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => ChangeAsync("n3", "dec", 1));
        Assert.Contains("n1 has 100", refused.Message, StringComparison.Ordinal);
        Assert.Equal(100, await Client("n2").CountAsync("bounded-counter", "stock", Reach.All, Cancellation));
    }

    private NodeClient Client(string node) => Home.Node(node).Client;

    private Task<OperationOutcome> ChangeAsync(string node, string act, long by) =>
        Client(node).ChangeCrdtAsync("bounded-counter", "stock", new CrdtAct(act, By: by), Reach.Local, Cancellation);
}
