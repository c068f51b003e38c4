using System.Globalization;
using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests.Clients;

[FullTier]
public sealed class OwnerRoutingSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    [Fact]
    public async Task Requests_go_to_their_owner_and_survive_its_death()
    {
        await Eventually.HoldsAsync(async () => (await Cluster.ShardHomesAsync(Cluster.Nodes[0], Cancellation)).Values
            .CountBy(node => node, StringComparer.Ordinal).Select(node => node.Value).Order().SequenceEqual([16, 17, 17]));
        var owner = Home.Node((await Cluster.Nodes[0].Client.OwnerAsync("order-0", RealCluster.Deadline, Cancellation))!);
        var others = Cluster.Others(owner);
        var ids = Enumerable.Range(0, 100_000).Select(i => $"order-{i}").Where(id => RequestShard.Of(id, 50) == RequestShard.Of("order-0", 50));
        var unused = new Queue<string>(ids);
        using var client = new ClusterClient(new ClientOptions([.. others.Append(owner).Select(node => node.Spec.Http)]));
        using var http = new HttpClient { BaseAddress = owner.Spec.Http };
        var sent = 0;

        // The owner is last in the list. The first node gets the requests until the owner has answered a probe.
        await Eventually.HoldsAsync(async () =>
        {
            await SubmitAsync();
            return await ReceivedAsync() > 0;
        });
        var received = await ReceivedAsync();
        for (var more = 0; more < 20; more++)
            await SubmitAsync();
        await Eventually.HoldsAsync(async () => await ReceivedAsync() >= received + 20);
        await owner.KillAsync(Cancellation);
        await SubmitAsync();

        Assert.Equal(sent, (await others[0].Client.GroupAsync("acme/web", Cancellation))!.State.DesiredCapacity);

        async Task<int> ReceivedAsync() => PutsIn(await http.GetStringAsync("metrics", Cancellation));

        Task SubmitAsync()
        {
            sent++;
            return client.Groups.SubmitAsync(unused.Dequeue(), "acme/web", 1, Cancellation);
        }
    }

    private static int PutsIn(string metrics) => metrics.Split('\n')
        .Where(line => line.StartsWith("http_server_request_duration_seconds_count", StringComparison.Ordinal)
            && line.Contains("http_request_method=\"PUT\"", StringComparison.Ordinal))
        .Sum(line => int.Parse(line[(line.LastIndexOf('}') + 2)..].Split(' ')[0], CultureInfo.InvariantCulture));
}
