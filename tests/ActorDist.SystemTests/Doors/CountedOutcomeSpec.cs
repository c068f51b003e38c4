using ActorDist.SystemTests.Page;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>The metric that the alert about failing registers reads counts what clients are refused, and not what a node tries again by itself.</summary>
[FullTier]
public sealed class CountedOutcomeSpec : IAsyncLifetime
{
    private const int Keys = 200;
    private const string Increment = "v1/registers/hits/increment";
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-outcomes-").FullName);

    public async ValueTask InitializeAsync() => await new ClusterControl(_home).StartAllAsync(
        ClusterSpec.Of(1, "lab", freePorts: true, [$"actordist.idempotency.max-keys={Keys}"]), new Progress<string>(), TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    [Fact]
    public async Task Should_count_the_one_change_that_was_refused()
    {
        using var door = new KeyedDoor(_home.Nodes);
        var before = await NotDoneAsync(door);

        var done = 0;
        while (done < 10 * Keys && (await door.SendAsync("POST", Increment, key: $"{done}")).Status == 200)
            done++;

        Assert.InRange(done, Keys, (10 * Keys) - 1);
        // A page of metrics is served again for a moment.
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
