using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Registers;

[FullTier]
public sealed class RemovedReplicaCrdtSpec() : ClusterTest(RealCluster.Of(4, Downing.Off))
{
    private const string Counter = "v1/crdts/op-counter/views", Increment = """{"act":"inc"}""";

    [SimulatedFact]
    public async Task A_removed_replica_stops_serving_the_crdts_that_it_no_longer_receives()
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
        foreach (var (method, route) in ((string, string)[])[("GET", Counter), ("GET", $"{Counter}/changes"), ("PUT", $"{Counter}-2"), ("DELETE", Counter)])
        {
            var answer = await removed.SendAsync(method, route);
            Assert.Equal(503, answer.Status);
            Assert.Contains("require a replica", answer.Body, StringComparison.Ordinal);
        }

        Assert.Equal(2, (int)(await replica.SendAsync("GET", Counter)).Json()["value"]!);
    }
}
