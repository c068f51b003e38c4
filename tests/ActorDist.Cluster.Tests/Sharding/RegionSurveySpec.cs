using ActorDist.Cluster.Tests.Commands;
using ActorDist.Management.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

[Slow]
[FullTier]
public sealed class RegionSurveySpec
{
    [Fact]
    public async Task Finished_surveys_do_not_stay_in_memory()
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken);
        List<WeakReference> results = [];
        for (var survey = 0; survey < 20; survey++)
            results.Add(await SurveyAsync(nodes.First));

        // The last result may still be on the stack of the thread that continues this test.
        await Eventually.HoldsAsync(() =>
        {
            GC.Collect();
            return results.SkipLast(1).All(result => !result.IsAlive);
        });
    }

    [Fact]
    public async Task A_member_without_the_region_is_not_silent()
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken);

        var result = await nodes.First.SurveyRegionsAsync("missing");

        Assert.Empty(result.Answers);
        Assert.Empty(result.Silent);
    }

    [Fact]
    public async Task A_stuck_region_is_named_and_the_other_is_still_reported()
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken);
        var stuck = (IInternalActorRef)ClusterSharding.Get(nodes.Second).ShardRegion("item");

        stuck.Suspend();
        var result = await nodes.First.SurveyRegionsAsync("item");
        stuck.Resume();

        Assert.Equal(TwoNodes.AddressOf(nodes.First), Assert.Single(result.Answers).Member.Address.ToString());
        Assert.Equal(TwoNodes.AddressOf(nodes.Second), Assert.Single(result.Silent).Address.ToString());
    }

    private static async Task<WeakReference> SurveyAsync(ActorSystem system) => new(await system.SurveyRegionsAsync("item"));
}
