using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>Akka removes dead members, but their disks still count towards a majority.</summary>
[FullTier]
public sealed class CrdtMajoritySpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout))
{
    private NodeClient Client => Home.Node("n1").Client;

    [SimulatedFact]
    public async Task Should_need_three_of_five_disks_after_members_are_removed()
    {
        await RemoveAsync("n5");
        await RemoveAsync("n4");
        Assert.Equal(
            (OperationOutcome.Ok, OperationOutcome.Unknown), (await IncrementAsync(Reach.Majority), await IncrementAsync(Reach.All)));
        Assert.Equal(2, await ReadAsync(Reach.Majority));

        await Home.Node("n3").PauseAsync(Cancellation);
        Assert.Equal(OperationOutcome.Failed, await IncrementAsync(Reach.Majority));

        await RemoveAsync("n3");
        foreach (var level in (Reach[])[Reach.Majority, Reach.All])
        {
            Assert.Equal(OperationOutcome.Failed, await IncrementAsync(level));
            var error = await Assert.ThrowsAsync<HttpRequestException>(() => ReadAsync(level));
            Assert.Contains("was not read from", error.Message, StringComparison.Ordinal);
        }

        Assert.Equal(OperationOutcome.Ok, await IncrementAsync(Reach.Local));
        Assert.Equal(3, await ReadAsync(Reach.Local));
        Assert.Equal(OperationOutcome.Failed, await Client.DeleteCrdtAsync("pncounter", "visits", Reach.Majority, Cancellation));
    }

    private Task<OperationOutcome> IncrementAsync(Reach level) =>
        Client.ChangeCrdtAsync("pncounter", "visits", new CrdtAct("inc"), level, Cancellation);

    private Task<long?> ReadAsync(Reach level) => Client.CountAsync("pncounter", "visits", level, Cancellation);

    private async Task RemoveAsync(string node)
    {
        await Home.Node(node).KillAsync(Cancellation);
        await Eventually.HoldsAsync(async () => (await Home.Node("n1").Client.MembersAsync(Cancellation)).Member(node) is null);
    }
}
