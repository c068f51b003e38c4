using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>
/// The metric behind the alert for failing registers counts rejections that clients see, and not a node's internal retries.
/// </summary>
[FullTier]
public sealed class CountedOutcomeSpec() : ClusterTest(RealCluster.Of(1, Downing.Off, $"actordist.idempotency.max-keys={Keys}"))
{
    private const int Keys = 200;
    private const string Increment = "v1/registers/hits/increment";

    [Fact]
    public async Task Should_count_the_one_change_that_was_refused()
    {
        using var door = new KeyedDoor(Home.Nodes);
        var before = await NotDoneAsync(door);

        var done = 0;
        while (done < 10 * Keys && (await door.SendAsync("POST", Increment, key: $"{done}")).Status == 200)
            done++;

        Assert.InRange(done, Keys, (10 * Keys) - 1);
        // The metrics response is cached for a moment.
        await Eventually.HoldsAsync(async () => await NotDoneAsync(door) > before, "the refusal is counted");
        Assert.Equal(before + 1, await NotDoneAsync(door));
    }

    private static async Task<double> NotDoneAsync(KeyedDoor door)
    {
        var metrics = PrometheusText.Parse((await door.SendAsync("GET", "metrics")).Body);
        return ((string[])["failed", "unknown"]).Sum(outcome =>
            metrics.Value("actordist_register_operation_duration_seconds_count", ("actordist_register_outcome", outcome)));
    }
}
