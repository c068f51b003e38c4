using ActorDist.Cluster.Sharding;
using ActorDist.Cluster.Tests.Commands;
using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Palettes;
using ActorDist.Management.Sharding;
using Akka.Cluster;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

[Slow]
[FullTier]
public sealed class EagerShardsSpec
{
    [Theory]
    [InlineData("")]
    [InlineData("akka.cluster.sharding.guardian-name = custom")]
    public async Task Unallocated_shards_are_listed_and_then_start_without_traffic_or_entities(string settings)
    {
        await using var nodes = await TwoNodes.StartAsync(TestContext.Current.CancellationToken, settings);
        var survey = await nodes.First.SurveyRegionsAsync("item");
        string Rows(RegionSurvey.Result result) =>
            ShardingRows.RegionStats(result, "item", new HashSet<UniqueAddress>(), LocalRegions.Of(nodes.First).ShardIds.GetValueOrDefault("item")).Msg;
        Assert.DoesNotContain("unallocated", Rows(survey), StringComparison.Ordinal);

        nodes.First.KeepShardsAllocated("item", 3);
        nodes.Second.KeepShardsAllocated("item", 3);
        Assert.EndsWith("\nunallocated | 3 of 3 shards | 0, 1, 2", Rows(survey with { Silent = [] }), StringComparison.Ordinal);
        var partial = survey with { Silent = [survey.Answers[0].Member] };
        Assert.Contains("unallocated or on a node that did not answer | 3 of 3", Rows(partial), StringComparison.Ordinal);

        await Eventually.HoldsAsync(async () =>
            (survey = await nodes.First.SurveyRegionsAsync("item")).Answers.Sum(answer => answer.Entities.Count) == 3);
        Assert.DoesNotContain("unallocated", Rows(survey), StringComparison.Ordinal);
        Assert.Equal(0, survey.Answers.Sum(answer => answer.Entities.Values.Sum()));
    }
}
