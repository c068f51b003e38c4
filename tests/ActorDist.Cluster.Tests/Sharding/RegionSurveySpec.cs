using ActorDist.Cluster.Sharding;
using ActorDist.Cluster.Tests.Commands;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

[Slow]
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

    private static async Task<WeakReference> SurveyAsync(ActorSystem system) => new(await system.SurveyRegionsAsync("item"));
}
