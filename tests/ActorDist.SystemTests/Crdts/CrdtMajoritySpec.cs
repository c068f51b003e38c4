using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>Akka removes dead members, but their disks still count towards a majority.</summary>
[FullTier]
public sealed class CrdtMajoritySpec() : ClusterTest(RealCluster.Of(5, Downing.OnCrashOrTimeout))
{
    private CrdtHttpClient Client => new(Home.Node("n1").Spec.Http);

    [SimulatedFact]
    public async Task Should_need_three_of_five_disks_after_members_are_removed()
    {
        await RemoveAsync("n5");
        await RemoveAsync("n4");
        Assert.Equal((OperationOutcome.Ok, OperationOutcome.Unknown), (await IncrementAsync("majority"), await IncrementAsync("all")));
        Assert.Equal(2, await ReadAsync("majority"));

        await Home.Node("n3").PauseAsync(Cancellation);
        Assert.Equal(OperationOutcome.Failed, await IncrementAsync("majority"));

        await RemoveAsync("n3");
        foreach (var level in (string[])["majority", "all"])
        {
            Assert.Equal(OperationOutcome.Failed, await IncrementAsync(level));
            var error = await Assert.ThrowsAsync<HttpRequestException>(() => ReadAsync(level));
            Assert.Contains("was not read from", error.Message, StringComparison.Ordinal);
        }

        Assert.Equal(OperationOutcome.Ok, await IncrementAsync("local"));
        Assert.Equal(3, await ReadAsync("local"));
        Assert.Equal(OperationOutcome.Failed, await Client.DeleteAsync("pncounter", "visits", "majority", Cancellation));
    }

    private Task<OperationOutcome> IncrementAsync(string level) => Client.ChangeAsync("pncounter", "visits", new CrdtAct("inc"), level, Cancellation);

    private Task<long?> ReadAsync(string level) => Client.CountAsync("pncounter", "visits", level, Cancellation);

    private async Task RemoveAsync(string node)
    {
        await Home.Node(node).KillAsync(Cancellation);
        await Eventually.HoldsAsync(async () => (await Home.Node("n1").Client.MembersAsync(Cancellation)).Member(node) is null);
    }
}
