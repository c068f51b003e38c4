using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Registers;

[FullTier]
public sealed class RemovedReplicaCrdtSpec() : ClusterTest(RealCluster.Of(4, Downing.Off))
{
    private const string Counter = "v1/crdts/op-counter/views", Increment = """{"act":"inc"}""";

    [SimulatedFact]
    public async Task A_removed_replica_forwards_requests_for_the_crdts_that_it_no_longer_receives()
    {
        var leaving = Cluster.Nodes[^1];
        using var removed = new KeyedDoor([leaving]);
        using var replica = new KeyedDoor([Cluster.Nodes[0]]);
        using var http = new HttpClient { BaseAddress = leaving.Spec.Http };
        Assert.Equal(204, (await removed.SendAsync("POST", $"{Counter}?w=all", Increment)).Status);
        using var watch = new StreamReader(await http.GetStreamAsync($"{Counter}/changes", Cancellation));

        await Cluster.Nodes[0].Client.ChangeReplicasAsync([], [leaving.Name], Cancellation);
        await replica.SendAsync("POST", $"{Counter}?w=all", Increment);

        await Assert.ThrowsAnyAsync<IOException>(() => watch.ReadToEndAsync(Cancellation).WaitAsync(TimeSpan.FromSeconds(30), Cancellation));
        Assert.Equal(2, (int)(await removed.SendAsync("GET", $"{Counter}?r=local")).Json()["value"]!);

        using var forwarded = new StreamReader(await http.GetStreamAsync($"{Counter}/changes", Cancellation));
        await removed.OnceAsync("POST", $"{Counter}?w=all", """{"act":"inc","by":40}""");
        await removed.AllAreAnsweredTheSameAsync();
        Assert.Equal(42, (int)(await replica.SendAsync("GET", $"{Counter}?r=local")).Json()["value"]!);
        await Eventually.HoldsAsync(async () => (await forwarded.ReadLineAsync(Cancellation))!.Contains(":42", StringComparison.Ordinal));

        await replica.OnceAsync("POST", $"{Counter}-2?w=all", Increment);
        Assert.Contains("views-2", (await removed.SendAsync("GET", "v1/crdts")).Body, StringComparison.Ordinal);
        Assert.Equal(409, (await removed.SendAsync("POST", "v1/crdts/pncounter/views-2", Increment)).Status);
        Assert.Equal(404, (await removed.SendAsync("GET", $"{Counter}-3")).Status);
        await removed.OnceAsync("DELETE", $"{Counter}?w=all");
        Assert.Equal(409, (await replica.SendAsync("GET", Counter)).Status);
    }
}
