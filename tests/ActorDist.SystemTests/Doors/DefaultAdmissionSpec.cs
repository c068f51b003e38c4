using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>With its default settings, admission control rejects nothing on nodes that have capacity.</summary>
[FullTier]
public sealed class DefaultAdmissionSpec() : ClusterTest(RealCluster.Of(3, Downing.Off, "actordist.requests.bypass-silent-owner=off"))
{
    [SimulatedFact]
    public async Task A_burst_waits_for_its_turn()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        IReadOnlyList<NodeProcess> peers = Cluster.Others(Cluster.Nodes[0]);
        await SubmitAsync(http, 0);
        await Task.WhenAll(peers.Select(node => node.PauseAsync(Cancellation)));
        var burst = Task.WhenAll(Enumerable.Range(1, 200).Select(id => SubmitAsync(http, id)));
        // The pause lasts this long in virtual time, so that most of the burst must queue.
        await Task.Delay(800, Cancellation);
        await Task.WhenAll(peers.Select(node => node.ResumeAsync(Cancellation)));

        Assert.All(await burst, answer => Assert.Equal(200, answer.Status));
    }

    [SimulatedFact]
    public async Task Requests_for_a_paused_node_do_not_delay_those_for_other_shards()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        await Cluster.ShardHomesWithAsync(Cluster.Nodes, Cancellation);
        var ids = (await Task.WhenAll(Enumerable.Range(0, 40).Select(id => SubmitAsync(http, id)))).Index().ToList();
        var (blocked, healthy) = (OwnedBy("n3"), OwnedBy("n2"));
        await Home.Node("n3").PauseAsync(Cancellation);

        // 100 requests per second for the paused node, in virtual time.
        List<Task> waiting = [];
        for (var round = 0; round < 50; round++)
        {
            waiting.AddRange(Enumerable.Range(0, 10).Select(_ => SubmitAsync(http, blocked)));
            await Task.Delay(100, Cancellation);
            Assert.Equal(200, (await SubmitAsync(http, healthy).WaitAsync(TimeSpan.FromMilliseconds(500), Cancellation)).Status);
        }

        Assert.DoesNotContain(waiting, request => request.IsCompleted);
        await Home.Node("n3").ResumeAsync(Cancellation);
        await Task.WhenAll(waiting);

        int OwnedBy(string node) => ids.First(each => string.Equals((string?)each.Item.Json()["owner"], node, StringComparison.Ordinal)).Index;
    }

    private static Task<KeyedDoor.Answer> SubmitAsync(KeyedDoor http, int id) =>
        http.SendAsync("PUT", $"v1/requests/r{id}", """{"groupId":"web","change":1}""");
}
