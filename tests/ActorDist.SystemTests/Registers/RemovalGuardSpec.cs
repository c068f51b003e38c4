using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>Three stopped replicas of seven leave the registers a majority, but hold every copy of some quorum objects.</summary>
[FullTier]
public sealed class RemovalGuardSpec() : ClusterTest(RealCluster.Of(7))
{
    private const int Objects = 150;
    private static readonly string[] Stopped = ["n5", "n6", "n7"];

    private NodeClient Client => Home.Node("n1").Client;

    [SimulatedFact]
    public async Task Should_require_force_and_name_the_disks_that_hold_the_missing_objects()
    {
        for (var i = 0; i < Objects; i++)
            Assert.True((await Client.QuorumPutAsync($"cart/{i}", "milk", new() { W = 3, PW = 3 }, context: null, Cancellation)).IsDone);

        // Two disks acknowledge a write, so two silent replicas are already too many.
        foreach (var node in Stopped[1..])
            await Home.Node(node).EndAsync(ClusterControl.LeaveTimeout, Cancellation);
        var early = await ChangeAsync(new { Remove = Stopped[2..] }, HttpStatusCode.Conflict);
        Assert.Contains("n6, n7. With w = 2", (string?)early["error"], StringComparison.Ordinal);

        await Home.Node(Stopped[0]).EndAsync(ClusterControl.LeaveTimeout, Cancellation);
        foreach (var removed in (string[][])[Stopped, ["n5"]])
        {
            var refused = await ChangeAsync(new { Remove = removed }, HttpStatusCode.Conflict);
            Assert.Contains("n5, n6, n7", (string?)refused["error"], StringComparison.Ordinal);
        }

        var forced = await ChangeAsync(new { Remove = Stopped, Force = true });
        Assert.Equal("""["n5","n6","n7"]""", forced["passedOver"]?.ToJsonString());
        Assert.InRange(await CountAsync(), 1, Objects - 1);

        await Cluster.RestoreAsync(Cancellation);
        await ChangeAsync(new { Add = Stopped });
        Assert.Equal("[]", (await ChangeAsync(new { Remove = Stopped }))["passedOver"]?.ToJsonString());
        Assert.Equal(Objects, await CountAsync());
    }

    private async Task<JsonNode> ChangeAsync(object change, HttpStatusCode expected = HttpStatusCode.OK)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var reply = await client.PostAsJsonAsync(new Uri(Home.Node("n1").Spec.Http, "v1/replicas"), change, Cancellation);
        var body = await reply.Content.ReadAsStringAsync(Cancellation);
        Assert.True(reply.StatusCode == expected, $"{reply.StatusCode}: {body}");
        return JsonNode.Parse(body)!;
    }

    private async Task<int> CountAsync()
    {
        var found = 0;
        for (var i = 0; i < Objects; i++)
        {
            var read = await Client.QuorumGetAsync($"cart/{i}", new() { R = 3 }, Cancellation);
            found += read.Values.Contains("milk", StringComparer.Ordinal) ? 1 : 0;
        }

        return found;
    }
}
